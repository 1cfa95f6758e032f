package differential

import (
	"bufio"
	"bytes"
	"encoding/binary"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"strings"

	apiextensionsv1beta1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1beta1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/serializer/protobuf"
	"k8s.io/client-go/kubernetes/scheme"
)

// acceptProtobuf is what client-go's typed clients accept.
const acceptProtobuf = runtime.ContentTypeProtobuf + "," + runtime.ContentTypeJSON

var serializer = protobuf.NewSerializer(scheme.Scheme, scheme.Scheme)

func init() { check(apiextensionsv1beta1.AddToScheme(scheme.Scheme)) }

// toProtobuf converts a JSON object of a built-in kind.
func toProtobuf(text string) string {
	return string(must(runtime.Encode(serializer, must(runtime.Decode(scheme.Codecs.UniversalDeserializer(), []byte(text))))))
}

// fromProtobuf converts an object to JSON. Upstream's encoder must reproduce it byte for byte, so equal results mean
// equal bytes.
func fromProtobuf(data []byte) string {
	decoded := must(runtime.Decode(serializer, data))
	checkEncoding(data, must(runtime.Encode(serializer, decoded)))
	return string(must(json.Marshal(decoded)))
}

func checkEncoding(data, again []byte) {
	if !bytes.Equal(again, data) {
		panic(fmt.Errorf("upstream encodes\n%q as\n%q", data, again))
	}
}

func isProtobuf(response *http.Response) bool {
	return strings.HasPrefix(response.Header.Get("Content-Type"), runtime.ContentTypeProtobuf)
}

// readBody returns a whole response, with protobuf converted to JSON.
func readBody(response *http.Response) string {
	data := must(io.ReadAll(response.Body))
	if isProtobuf(response) {
		return fromProtobuf(data)
	}
	return string(data)
}

// eventReader returns the next event of a watch as JSON, or else what is left and [io.EOF].
type eventReader func() (string, error)

func newEventReader(response *http.Response) eventReader {
	body := bufio.NewReader(response.Body)
	return func() (string, error) {
		if !isProtobuf(response) {
			return body.ReadString('\n')
		}
		var size uint32
		if err := binary.Read(body, binary.BigEndian, &size); err != nil {
			return "", err
		}
		frame := make([]byte, size)
		must(io.ReadFull(body, frame))
		var event metav1.WatchEvent
		check(event.Unmarshal(frame))
		checkEncoding(frame, must(event.Marshal()))
		return fmt.Sprintf(`{"type":%q,"object":%s}`+"\n", event.Type, fromProtobuf(event.Object.Raw)), nil
	}
}
