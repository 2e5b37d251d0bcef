var Ie,Oc,Th,so,la,Pr,Mc,Or,Cc,ia,aa,Oh,zs=Symbol.for("pv"),Er={},Rr=[],Mh=/^m(i|n|o|s|text|space)$/,Pc=Array.isArray,ca=Rr.slice,To=Object.assign;function So(e){e&&e.parentNode&&e.remove()}function Ec(e,t,n){
var o,s,r,a={},i=arguments.length;for(r in t)r=="key"?o=t[r]:r=="ref"&&typeof e!="function"?s=t[r]:a[r]=t[r];return i>2&&(a.children=i>3?ca.call(arguments,2):n),js(e,a,o,s,null)}function js(e,t,n,o,s){var r={type:e,props:t,key:n,ref:o,__k:null,__:null,__b:0,__e:null,__c:null,constructor:zs,__v:s||++Oc,__i:-1,__u:0};return!s&&Ie.vnode&&Ie.vnode(r),r}function Nr(e){return e.children}function Mr(e,t){this.props=e,this.context=t,this.__g=0}function Oo(e,t){if(t!=null){for(var n;t<e.__k.length;t++)if((n=e.__k[t])&&n.__e)return n.__e;if(typeof e.type!=
"function"||e.props.__P)return null}return e.__&&Oo(e.__,e.__i+1)}function Sc(e){(8&e.__g||(e.__g|=8,so.push(e),Pr++))&&la==Ie.debounceRendering||((la=Ie.debounceRendering)||queueMicrotask)(Rc)}function Rc(){
try{for(var e,t,n,o,s,r,a,i=1;so.length;)if(Ie.__k&&Ie.__k(),so.length>i&&so.sort(Mc),e=so.shift(),i=so.length,e&&8&e.__g&&(s=e.__P)&&(o=(t=e.__v).__e,r=[],a=[],(n=To({constructor:zs},t)).__v=t.__v+1,
Ie.vnode&&Ie.vnode(n),ua(s,n,t,e.__n,s.namespaceURI,32&t.__u?[o]:null,r,o||Oo(t),32&t.__u,a),n.__v=t.__v,n.__.__k[n.__i]=n,Fc(r,n,a),t.__=t.__e=null,n.__e!=o))for(;(n=n.__)&&n.__c&&!n.props.__P;)n.__e=
null,n.__k.some(function(c){return c&&(n.__e=c.__e)})}finally{(Pr=so.length)&&(la||queueMicrotask)(Rc)}}function Nc(e,t,n,o,s,r,a,i,c,f,d){var m,$,h,_,x,v,O,k=o.__k||Rr;for(Pc(t)||(t=[t]),c=Ch(n,t,k,c,
v=t.length),m=0;m<v;m++)(h=n.__k[m])!=null&&($=~h.__i&&k[h.__i]||Er,h.__i=m,O=ua(e,h,$,s,r,a,i,c,f,d),_=h.__e,($.ref!=h.ref||8&$.__u)&&($.ref&&fa($.ref,null,h,$),h.ref&&d.push(h.ref,h.__c||_,h)),x=x||
_,!(4&h.__u)||h.__v&&c&&c==$.__e&&typeof h.type=="function"?typeof h.type=="function"&&O!==void 0?c=O:_&&(c=_.nextSibling):c=Ac(h,c,e,!$.__v),$.__&&($.__=$.__e=null),h.__u&=-21);return n.__e=x,c}function Ch(e,t,n,o,s){
var r,a,i,c,f,d,m,$,h,_=n.length,x=_,v=0,O=0,k=e.__k=Array(s);for(r=0;r<s;r++)(a=t[r])!=null&&typeof a!="boolean"&&typeof a!="function"?(typeof a!="object"||a.constructor===String?a=k[r]=js(null,a):Pc(
a)?a=k[r]=js(Nr,{children:a}):a.constructor===zs&&a.__b?a=k[r]=js(a.type,a.props,a.key,a.ref,a.__v):k[r]=a,c=r+v,a.__=e,a.__b=e.__b+1,i=null,~(f=a.__i=Ph(a,n,c,x))&&(x--,(i=n[f])&&(i.__u|=2)),i&&i.__v?
(a.__u|=16,f==c-1?v--:f==c+1?v++:f!=c&&(f>c?v--:v++,O=1)):(~f||(s>_?v--:s<_&&v++),typeof a.type!="function"&&(a.__u|=4))):k[r]=null;if(O){for(d=[],m=[],r=0;r<s;r++)if((a=k[r])&&16&a.__u){for(v=0,$=d.length;v<
$;)d[h=v+$>>1]<a.__i?v=h+1:$=h;d[v]=a.__i,m[r]=v+1}for(v=d.length;r--;)m[r]&&(m[r]==v?v--:k[r].__u|=4)}if(x)for(r=0;r<_;r++)!(i=n[r])||2&i.__u||(i.__e==o&&(o=Oo(i)),da(i,i));return o}function Ac(e,t,n,o){
var s,r,a,i,c;if(typeof e.type=="function"){if(e.props.__P)return t;if(s=e.__k)for(r=0;r<s.length;r++)(a=s[r])&&(a.__=e,t=Ac(a,t,n,!1));return t}for(t&&!t.parentNode&&(t=Oo(e))&&!t.parentNode&&(t=null),
i=e.__e,c=t;c&&c.nodeType==8;)c=c.nextSibling;for(i!=c&&(!o&&n.moveBefore&&i.parentNode?n.moveBefore(i,t):n.insertBefore(i,t||null)),t=i;(t=t&&t.nextSibling)&&t.nodeType==8&&!t.data.startsWith("$s");)
;return t}function Ph(e,t,n,o){var s,r=e.key,a=e.type,i=t[n],c=i&&!(2&i.__u);if(i===null&&r==null||c&&r==i.key&&a==i.type)return n;if(o>(c?1:0)){for(s=n-1;s>=0;s--)if((i=t[s])&&!(2&i.__u)&&r==i.key&&a==i.type)return s;
for(s=n+1;s<t.length;s++)if((i=t[s])&&!(2&i.__u)&&r==i.key&&a==i.type)return s}return-1}function Tc(e,t,n){n==null&&(n=""),t[0]=="-"?e.setProperty(t,n):e[t]=n}function Tr(e,t,n,o,s){var r,a;if(t=="sty\
le")if(typeof n=="string")e.style.cssText=n;else{if(typeof o=="string"&&(e.style.cssText=o=""),o)for(t in o)n&&t in n||Tc(e.style,t);if(n)for(t in n)o&&n[t]===o[t]||Tc(e.style,t,n[t])}else if(t[0]=="o"&&
t[1]=="n")typeof n!="function"&&(n=null),(e.__e||(e.__e={}))[t]=n,n&&typeof o=="function"||(a=aa[t]||(aa[t]=Eh(t)),(e.__a||(e.__a={}))[t]=ia,r=t!=(t=t.replace(Cc,"$1")),(t=t.slice(2))[0]<"a"&&(t=t.toLowerCase()),
n?e.addEventListener(t,a,r):e.removeEventListener(t,a,r));else{if(s=="http://www.w3.org/2000/svg")t=t.replace(/xlink(H|:h)/,"h").replace(/sName$/,"s");else if(t!="width"&&t!="height"&&t!="href"&&t!="l\
ist"&&t!="form"&&t!="tabIndex"&&t!="download"&&t!="rowSpan"&&t!="colSpan"&&t!="role"&&t!="popover"&&t in e)try{return void(e[t]=n??"")}catch{}if(typeof n=="function")return;n==null||n===!1&&t[4]!="-"?
e.removeAttribute(t):e.setAttribute(t,t=="popover"&&n==1?"":n)}}function Eh(e){return function(t){var n=this.__e;if(n){if(n=n[e],t[Or]==null)t[Or]=ia++;else if(t[Or]<this.__a[e])return;return n(Ie.event?
Ie.event(t):t)}}}function ua(e,t,n,o,s,r,a,i,c,f){var d,m,$,h,_,x,v,O,k,P,S,V,F,le,Y,me,Z,N,X=t.type;if(t.constructor!==zs)return null;128&n.__u&&(c=32&n.__u,d=n.__c.__z)&&(t.__u|=c,m=r=[],d.nodeType==
8?i=Cr(d,r):r.push(d),i=r[0]||i),(d=Ie.__b)&&d(t);e:if(typeof X=="function"){$=a.length;try{if(O=t.props,k=(d=X.prototype)&&d.render,P=(d=X.contextType)&&o[d.__c],S=d?P?P.props.value:d.__:o,(h=n.__c)?
(t.__c=h,2&h.__g&&(h.__g|=1)):(k?t.__c=h=new X(O,S):(t.__c=h=new Mr(O,S),h.constructor=X,h.render=Nh),P&&P.sub(h),h.state||(h.state={}),h.__n=o,h.__g|=8,h.__h=[],h.__k=[]),k&&(h.__s||(h.__s=h.state),X.
getDerivedStateFromProps&&(h.__s==h.state&&(h.__s=To({},h.__s)),To(h.__s,X.getDerivedStateFromProps(O,h.__s)))),_=h.props,x=h.state,h.__v=t,n.__c){if(O!==_&&k&&!X.getDerivedStateFromProps&&h.componentWillReceiveProps&&
h.componentWillReceiveProps(O,S),t.__v==n.__v&&!(8&h.__g)||!(4&h.__g)&&h.shouldComponentUpdate&&h.shouldComponentUpdate(O,h.__s,S)===!1){t.__v!=n.__v&&(h.props=O,h.state=h.__s,h.__g&=-9),t.__e=n.__e,t.
__k=n.__k,t.__k.some(function(D){D&&(D.__=t)}),Rr.push.apply(h.__h,h.__k),h.__k=[],h.__h.length&&a.push(h),i=Oo(n);break e}h.componentWillUpdate&&h.componentWillUpdate(O,h.__s,S),k&&h.componentDidUpdate&&
h.__h.push(function(){h.componentDidUpdate(_,x,v)})}else k&&!X.getDerivedStateFromProps&&h.componentWillMount&&h.componentWillMount(),k&&h.componentDidMount&&h.__h.push(h.componentDidMount);h.context=
S,h.props=O,h.__P=e,h.__g&=-5,V=Ie.__r,F=k?1:25;do h.__g&=-9,V&&V(t),d=h.render(h.props,h.state=h.__s,h.context);while(8&h.__g&&--F);k&&(Rr.push.apply(h.__h,h.__k),h.__k=[]),h.state=h.__s,h.getChildContext&&
(o=To({},o,h.getChildContext())),k&&n.__c&&h.getSnapshotBeforeUpdate&&(v=h.getSnapshotBeforeUpdate(_,x)),le=d&&d.type===Nr&&d.key==null?d.props.children:d,O.__P&&(d=i,s=(e=O.__P).namespaceURI,c=r=null,
n.props&&n.props.__P!=e&&(n.__k.some(function(D){D&&da(D,D)}),n.__k=null),i=n.__k&&Oo(n,0)),i=Nc(e,le,t,n,o,s,r,a,i,c,f),O.__P&&(t.__e=null,i=d),t.__u&=-161,m&&m.some(So),h.__h.length&&a.push(h),1&h.__g&&
(h.__g&=-4)}catch(D){if(a.length=$,t.__v=null,c||r)if(D&&D.then){if(t.__u|=128|c,r){for(~(Z=r.indexOf(i||void 0))||(Z=r.length);(N=r[Z-1])&&N.nodeType==8;)Z--;for(;Z<r.length;Z++)if(N=r[Z])if(r[Z]=null,
Y){if(N==me)break}else{if(N.nodeType!=8)break;N.data.startsWith("$s")&&(me=Cr(Y=N))}}if(!Y){for(;i&&i.nodeType==8&&i.nextSibling;)i=i.nextSibling;Y=i}(d=Cr(Y=t.__c.__z||(t.__c.__z=Y)))?(t.__e=Y,i=d):t.
__e=i,i=i&&i.nextSibling}else r&&r.some(So);else t.__e=n.__e;t.__k||(t.__k=n.__k||[]),t.__k.some(function(te){te&&(te.__=t)}),D&&D.then||Lc(t),(d=n.__c)&&d.__v!=t&&((t.__c=d).__v=t),Ie.__e(D,t,n)}}else
i=t.__e=Rh(n.__e,t,n,o,s,r,a,c,f,e);return(d=Ie.diffed)&&d(t),i}function Cr(e,t){if(e&&e.nodeType==8&&e.data.startsWith("$s"))for(var n=1;e=e.nextSibling;){if(e.nodeType==8){if(e.data.startsWith("$s"))
n++;else if(e.data.startsWith("/$s")&&!--n)return e}t&&t.push(e)}}function Lc(e){e&&(e.__c&&(e.__c.__g|=4),e.__k&&e.__k.some(Lc))}function Fc(e,t,n){for(var o=0;o<n.length;)fa(n[o++],n[o++],n[o++]);Ie.
__c&&Ie.__c(t,e),e.some(function(s){try{e=s.__h,s.__h=[],e.some(function(r){r.call(s)})}catch(r){Ie.__e(r,s.__v)}})}function Rh(e,t,n,o,s,r,a,i,c,f){var d,m,$,h,_,x,v,O,k=n.props||Er,P=t.props,S=t.type;
if(S=="svg"?s="http://www.w3.org/2000/svg":S=="math"?s="http://www.w3.org/1998/Math/MathML":s||(s="http://www.w3.org/1999/xhtml"),r){for(d=0;d<r.length;d++)if((_=r[d])&&(S?_.localName==S:_.nodeType==3)){
e=_,r[d]=null;break}}if(!e){if(O=f.ownerDocument||document,!S)return O.createTextNode(P);e=O.createElementNS(s,S,P.is?P:f),i&&(Ie.__m&&Ie.__m(t,r),i=!1),r=null}if(S){if(f=S=="template"&&e.content||e,r=
S=="textarea"&&P.defaultValue!=null?null:r&&ca.call(f.childNodes),!i&&r)for(k={},d=0;d<e.attributes.length;d++)k[(_=e.attributes[d]).name]=_.value;for(d in k)_=k[d],d=="dangerouslySetInnerHTML"?$=_:d==
"children"||d in P||d=="value"&&"defaultValue"in P||d=="checked"&&"defaultChecked"in P||Tr(e,d,null,_,s);for(d in P)_=P[d],d=="children"?h=_:d=="dangerouslySetInnerHTML"?m=_:d=="value"?x=_:d=="checked"?
v=_:i&&typeof _!="function"||k[d]===_||Tr(e,d,_,k[d],s);m?(i||$&&(m.__html==$.__html||m.__html==e.innerHTML)||(e.innerHTML=m.__html),t.__k=[]):($&&(e.textContent=""),(S=="foreignObject"||s=="http://ww\
w.w3.org/1998/Math/MathML"&&Mh.test(S))&&(s="http://www.w3.org/1999/xhtml"),Nc(f,h,t,n,o,s,r,a,r?r[0]:n.__k&&Oo(n,0),i,c),r&&r.some(So)),i&&S!="textarea"||(d="value",S=="progress"&&x==null?e.removeAttribute(
d):x==null||x===e[d]&&(S!="progress"||x)||Tr(e,d,x,k[d],s),d="checked",v!=null&&v!=e[d]&&Tr(e,d,v,k[d],s))}else k===P||i&&e.data==P||(e.data=P);return e}function fa(e,t,n,o){try{typeof e=="function"?t?
t.__x=e(t)||1:o&&(o=o.__c||o.__e)&&(t=o.__x)&&(o.__x=null,typeof t=="function"?t():e(null)):e.current=t}catch(s){Ie.__e(s,n)}}function da(e,t,n){var o,s,r,a;if(Ie.unmount&&Ie.unmount(e),!(o=e.ref)||o.
current&&o.current!=e.__e||fa(o,null,t,e),o=e.__c){if(o.componentWillUnmount)try{o.componentWillUnmount()}catch(i){Ie.__e(i,t)}o.__P=o.__n=null}if(o=e.__k)for(a=0;a<o.length;a++)o[a]&&da(o[a],t,typeof e.
type!="function"||n&&!e.props.__P);n||((o=e.__c)&&(o=o.__z)&&(s=Cr(o,r=[]))&&(o==e.__e&&r.some(So),So(s),So(o)),So(e.__e)),e.__e=e.__c=e.__=null}function Nh(e,t,n){return this.constructor(e,n)}function qc(e,t){
var n,o,s,r;Ie.__&&Ie.__(e,t),t.nodeType==9&&(t=t.documentElement),o=(n=e&&32&e.__u)?null:t.__k,t.__k=js(Nr,{children:[e]}),s=[],r=[],ua(t,t.__k,o||Er,Er,t.namespaceURI,o?null:t.firstChild?ca.call(t.childNodes):
null,s,o?o.__e:t.firstChild,n,r),Fc(s,t.__k,r),t.__k.props.children=null}Ie={__e:function(e,t,n,o){for(var s,r,a;t=t.__;)if((s=t.__c)&&(t=s.__v)&&!(1&s.__g)){s.__g|=4;try{if((a=(r=s.constructor)&&r.getDerivedStateFromError)&&s.setState(r.getDerivedStateFromError(e)),s.componentDidCatch&&
(s.componentDidCatch(e,o||{}),a=1),a&&8&s.__g)return void(s.__g|=2)}catch(i){e=i}}throw Pr=0,e}},Oc=0,Th=function(e){return e!=null&&e.constructor===zs},Mr.prototype.setState=function(e,t){var n=this.
__s;n&&n!=this.state||(n=this.__s=To({},this.state)),typeof e=="function"&&(e=e(To({},n),this.props)),e&&(To(n,e),this.__v&&(t&&this.__k.push(t),Sc(this)))},Mr.prototype.forceUpdate=function(e){this.__v&&
(this.__g|=4,e&&this.__h.push(e),Sc(this))},Mr.prototype.render=Nr,so=[],Pr=0,Mc=function(e,t){return e.__v.__b-t.__v.__b},Or=Symbol(),Cc=/(PointerCapture)$|Capture$/i,ia=0,aa={},Oh=0;var Vc,Dt,Dc,pa=Object.is,Ar=0,Uc=[],Lr=[],kt=Ie,Ic=kt.__r,Wc=kt.diffed,Bc=kt.__c,Hc=kt.unmount;function Us(e){var t=Vc++;kt.__h&&kt.__h(Dt,t,Ar||e),Ar=0;var n=Dt.__H||(Dt.__H={__:[],__h:[]});return n.
__[t]||(n.__[t]={})}function B(e){return Ar=1,Ah(Qc,e)}function Ah(e,t,n){var o,s=Us(2);return s.t=e,s.__c||(s.__=[n?n(t):Qc(void 0,t),function(r){var a=(s.__N||s.__)[0],i=s.t(a,r);pa(a,i)||(s.__N=[i,
s.__[1]],s.__c.setState({}))}],s.__c=Dt,Dt.__f||(Dt.__f=!0,Dt.shouldComponentUpdate=(o=Dt.shouldComponentUpdate,function(r,a,i){var c=this.__H;if(!c)return!0;var f=!1,d=this.props!=r;if(c.__.some(function($){
$.__N&&(f=!0,pa($.__[0],$.__N[0])||(d=!0))}),o){var m=o.call(this,r,a,i);return f?m||d:m}return!f||d}))),s.__}function It(e,t){var n=Us(3);!kt.__s&&ha(n.__H,t)&&(n.__P=!0,n.__=e,n.u=t,Dt.__H.__h.push(
n))}function xe(e,t){var n=Us(4);!kt.__s&&ha(n.__H,t)&&(n.__P=!1,n.__=e,n.u=t,Dt.__h.push(n))}function pe(e){return Ar=5,je(function(){return{current:e}},[])}function je(e,t){var n=Us(7);return ha(n.__H,t)&&(n.__=e(),n.__H=t),n.__}function Jc(e){var t=Us(10),n=B();return t.__=e,Dt.componentDidCatch||(Dt.componentDidCatch=function(o,s){t.__&&t.__(o,s),n[1](o)}),[n[0],function(){return n[1]()}]}function Gc(e){for(var t,n=[],o=function(){try{Vs(t)}catch(s){e?kt.__e(s,{__:(t=t.__P)&&t.__v}):(t.__c=function(){throw s},n.push(t))}};t=Lr.shift();)o();Lr=n}function Lh(){var e;do for(Gc(1);e=Uc.shift();){
var t=e.__H;if(e.__P&&t)try{t.__h.some(Vs),t.__h.some(ma),t.__h=[]}catch(n){t.__h=[],kt.__e(n,e.__v)}}while(Lr.length)}kt.__k=Gc,kt.__r=function(e){Ic&&Ic(e);var t=e.__c,n=t.__H;n&&(Dt==t?t.__h=[]:(n.
__h.some(Vs),n.__h.some(ma)),n.__h=[],n.__.some(function(o){o.__N&&(o.__=o.__N),o.u=o.__N=void 0})),Dt=t,Vc=0},kt.diffed=function(e){Wc&&Wc(e);var t=e.__c;t&&t.__H&&(t.__H.__h.length&&zc(Uc.push(t)),t.
__H.__.some(function(n){n.u&&(n.__H=n.u)})),Dt=null},kt.__c=function(e,t){t.some(function(n){try{n.__h.some(Vs),n.__h=n.__h.filter(function(o){return!o.__||ma(o)})}catch(o){n.__h=[function(){throw o}]}}),
Bc&&Bc(e,t)},kt.unmount=function(e){Hc&&Hc(e);var t,n,o=e.__c;o&&o.__H&&(o.__H.__.some(function(s){try{if(s.__P&&s.__c){if(n===void 0){for(n=e.__;n&&(!n.__c||!n.__c.__P);)n=n.__;n=n&&n.__c}s.__P=n,zc(
Lr.push(s))}else Vs(s)}catch(r){t=r}}),o.__H=void 0,t&&kt.__e(t,o.__v))};var jc=typeof requestAnimationFrame=="function";function Fh(e){var t=function(){clearTimeout(n),jc&&cancelAnimationFrame(o),setTimeout(
e)},n=setTimeout(t,35),o=jc&&requestAnimationFrame(t)}function zc(e){e!=1&&Dc==kt.requestAnimationFrame||((Dc=kt.requestAnimationFrame)||Fh)(Lh)}function Vs(e){var t=e.__c;typeof t=="function"&&(e.__c=
void 0,t())}function ma(e){e.__c=e.__()}function ha(e,t){return!e||e.length!=t.length||t.some(function(n,o){return!pa(n,e[o])})}function Qc(e,t){return typeof t=="function"?t(e):t}var Yc=new URL("../../api/v1/",import.meta.url),$a=`pogod ${Yc.pathname}`,qh=1e4,Mo=new EventTarget,Je={name:"",role:"",session:!1,tokens:!1},In=class extends Error{constructor(t,n,o=0){super(n),this.
status=t,this.count=o}};function ot(e){return e instanceof In?e:new In(0,String(e))}function qr(){return Je.role==="read"||Xe()}function Xe(){return Je.role==="operate"||Je.role==="admin"}function ae(e,t){
let o=Object.entries(t).filter(([,s])=>s!==void 0&&s!=="").map(([s,r])=>`${s}=${encodeURIComponent(String(r))}`).join("&");return o?`${e}?${o}`:e}function ie(...e){return e.map(encodeURIComponent).join(
"/")}function Cn(e,t){let n=AbortSignal.timeout(qh);return ga("GET",e,{signal:t?AbortSignal.any([t,n]):n})}async function we(e,t,n){let o={body:typeof n=="object"?JSON.stringify(n):n};try{return await ga(
e,t,o)}catch(s){if(ot(s).status!==419)throw s;return await wa(),ga(e,t,o)}}function ro(){Mo.dispatchEvent(new Event("change"))}async function ga(e,t,n){if(/\/\.\.?(?:[/?]|$)/.test(t))throw new In(400,
'A browser cannot ask for the names "." and "..".');let o=new Headers({Accept:"application/json"}),s=ba();s&&o.set("Authorization",`Bearer ${s}`),e==="GET"?Dh(o):(o.set("Content-Type","application/jso\
n"),Je.csrf_token&&o.set("X-CSRF-TOKEN",Je.csrf_token));let r=e==="GET"?"":" The change may have been made: look before you try again.",a;try{a=await fetch(new URL(t,Yc),{...n,method:e,headers:o})}catch{
throw new In(0,`The node does not answer.${r}`)}let i=await a.json().catch(()=>{});if(a.ok&&(i!==void 0||a.status===204))return i;[401,403].includes(a.status)&&t!=="session"&&Mo.dispatchEvent(new Event(
"refused"));let c=i?.message??`The answer (${a.status}) is not one of pogod's.`,f=r&&a.status>=500?`${String(c).replace(/\.$/,"")}.${r}`:c;throw new In(a.status,i?.detail??f,i?.count)}function Dh(e){let t=`${Kc(
16)}-${Kc(8)}`;e.set("traceparent",`00-${t}-00`),e.set("sentry-trace",`${t}-0`)}function Kc(e){return Array.from(crypto.getRandomValues(new Uint8Array(e)),t=>t.toString(16).padStart(2,"0")).join("")}var Fr="";
function ba(){try{return localStorage.getItem($a)??Fr}catch{return Fr}}function _a(e){Fr="";try{e?localStorage.setItem($a,e):localStorage.removeItem($a)}catch{Fr=e}}async function wa(){let e=ba();try{
Je=await Cn("session")}catch(t){if(ot(t).status!==401||!e)throw t;ba()===e&&_a(""),Je=await Cn("session")}return Je}async function Zc(e){let t=await we("POST","session",e);_a(t.secret)}async function Xc(){
try{await we("DELETE","session")}finally{_a("")}}function A(e,t={}){return ae(`#/${e}`,t)}function Ge({queue:e,id:t}){return A("job",{queue:e,id:t})}function ya(){let[,e="",t=""]=/^#\/([^?]*)\??(.*)$/.exec(location.hash)??[];return{view:e,params:Object.
fromEntries(new URLSearchParams(t))}}function _e(e){let{view:t,params:n}=ya();return A(t,{...n,...e})}function lo(e){location.hash=e}function Co(e){location.replace(e)}function eu(){let[e,t]=B(ya);return It(
()=>{let n=()=>t(ya());return addEventListener("hashchange",n),n(),()=>removeEventListener("hashchange",n)},[]),e}function Js(e){let t;return()=>t??=e()}var Ih=Js(()=>new Intl.NumberFormat("en")),Wh=Js(()=>new Intl.NumberFormat("en",{notation:"compact",maximumSignificantDigits:3})),tu=Js(()=>new Intl.DateTimeFormat(
"en-GB",{day:"numeric",month:"short",hour:"2-digit",minute:"2-digit",second:"2-digit",timeZoneName:"short"})),Bh=Js(()=>new Intl.DateTimeFormat("en-GB",{hour:"2-digit",minute:"2-digit"})),Hh=Js(()=>new Intl.
DateTimeFormat("en-GB",{weekday:"short",day:"numeric"})),ce="\u2013",M=e=>Ih().format(e),Wn=e=>Wh().format(e);function et(e){return e===null?ce:e>0&&e<.01?"<0.01":e>=100?M(Math.round(e)):String(Number(
e.toFixed(e>=10?1:2)))}function H(e,t,n=`${t}s`){return`${M(e)} ${e===1?t:n}`}function Yt(e){let t=Math.min(Math.floor(Math.log2(Math.max(e,1))/10),4);return`${et(e/1024**t)} ${["B","KiB","MiB","GiB",
"TiB"][t]}`}function Po(e){return e>0&&e<.01?"<1%":`${Math.floor(e*100+1e-9)}%`}function re(e){return e===null?ce:e<.001?"<1 ms":e<.9995?`${et(Math.round(e*1e4)/10)} ms`:e<59.95?`${et(Math.round(e*10)/
10)} s`:Ne(Math.round(e))}function Ne(e){let t=Math.max(Math.floor(e),0),n=(o,s,r,a)=>{let i=Math.floor(t%o/r);return`${Math.floor(t/o)} ${s}${i&&t<10*o?` ${i} ${a}`:""}`};return t<60?`${t} s`:t<3600?
n(60,"min",1,"s"):t<86400?n(3600,"h",60,"min"):n(86400,"d",3600,"h")}var va=0;function nu(e){let t=Date.parse(e)-Date.now();Math.abs(t-va)>3e3&&(va=t)}var st=()=>(Date.now()+va)/1e3,E=e=>Date.parse(e)/
1e3,rt=e=>Ne(st()-E(e));function Bn(e){let t=st()-E(e);return Math.abs(t)<1?t>0?"just now":"now":t>0?`${Ne(t).split(" ",2).join(" ")} ago`:`in ${Ne(t>-60?-t:Math.floor(-t/60)*60)}`}var Dr=()=>tu().formatToParts().
find(({type:e})=>e==="timeZoneName")?.value??"",Se=e=>tu().format(e*1e3),Gs=e=>Bh().format(e*1e3),ou=e=>Hh().format(e*1e3);function Oe(e){let t=/^(?!pogo)[a-z]+[ ,]/.test(e)?e[0].toUpperCase()+e.slice(
1):e;return/[.!?]$/.test(t)||!t?t:`${t}.`}function Pn(e){return e.split(`
`,1)[0].replace(/^Laravel: /,"").replace(/ in \/\S*\/(?=[^/\s]+:(?:\d+|‹…›)$)/," in ")}function is(e){return Pn(e).replace(/^(?:\w+\\)+(?=\w+(?:: | in |$))/,"")}var xt={ready:"Ready",delayed:"De\
layed",reserved:"Running",failed:"Failed",completed:"Completed"};var jh=1e4,zh=350,ka=!1,xa=0,Qs=()=>history.state??{};function Ir(e){history.replaceState({...Qs(),...e},"")}function su(e,t){let n=pe(null),o=pe(t);return xe(()=>(o.current!==t&&(n.current?.contains(
document.activeElement)||n.current?.focus({preventScroll:!0}),scrollTo(0,0)),o.current=t,Qs().top===void 0?void 0:Vh(Qs())),[e]),n}function Vh({top:e=0,link:t}){let n=new AbortController,o=new ResizeObserver(
a),s=setTimeout(r,jh);function r(){ka=!1,clearTimeout(s),o.disconnect(),n.abort()}function a(){scrollTo(0,e);let c=[...document.querySelector("main")?.getElementsByTagName("a")??[]].find(({hash:f})=>f===
t);c?.focus({preventScroll:!0}),scrollY>=e-1&&(c||!t)&&r()}ka=!0;for(let i of["wheel","pointerdown","keydown"])addEventListener(i,r,{signal:n.signal,passive:!0});return o.observe(document.body),r}function Uh({
target:e}){let t=e instanceof Element?e.closest("a"):null;t&&Ir({top:scrollY,link:t.closest("main")?t.hash:void 0})}function Jh(){clearTimeout(xa),ka||(xa=setTimeout(()=>Ir({top:scrollY,link:void 0}),
zh))}history.scrollRestoration="manual";addEventListener("click",Uh);addEventListener("scroll",Jh,{passive:!0});addEventListener("popstate",()=>clearTimeout(xa));var $e=2e3,Te=5e3,lt=15e3;function Sa(e,t){let n=new AbortController,o=0;async function s(i){clearTimeout(o),n.abort();let{signal:c}=n=new AbortController;(i||!document.hidden)&&await e(c,i),c.aborted||
(o=setTimeout(s,t,!1))}let r=()=>s(!0),a=()=>document.hidden||s(!1);return Mo.addEventListener("change",r),document.addEventListener("visibilitychange",a),s(!0),()=>{clearTimeout(o),n.abort(),Mo.removeEventListener(
"change",r),document.removeEventListener("visibilitychange",a)}}var Gh=0;function Ta(e){xe(()=>{let t=n=>document.querySelector("main")?.setAttribute("aria-busy",String((Gh+=n)>0));return t(Number(e)),
()=>t(-Number(e))},[e])}function j(e,t){let[n,o]=B({});return Ta(e!==""&&n.path!==e),xe(()=>{if(e)return Sa(async s=>{try{let r=await Cn(e,s);s.aborted||o({path:e,data:r})}catch(r){if(s.aborted)return;
let a=ot(r);o(i=>({path:e,data:i.path===e?i.data:void 0,problem:a}))}},t)},[e,t]),e?n:{}}function ru(){let[,e]=B(0);xe(()=>{let t=setInterval(()=>document.hidden||e(n=>n+1),1e3);return()=>clearInterval(
t)},[])}function cs(e){return e?matchMedia("(hover: hover)").matches&&e.matches(":hover")||!!e.querySelector(":focus-visible"):!1}var au=function(e,t,n,o){var s;t[0]=0;for(var r=1;r<t.length;r++){var a=t[r++],i=t[r]?(t[0]|=a?1:2,n[t[r++]]):t[++r];a===3?o[0]=i:a===4?o[1]=Object.assign(o[1]||{},i):a===5?(o[1]=o[1]||{})[t[++r]]=i:a===
6?o[1][t[++r]]+=i+"":a?(s=e.apply(i,au(e,i,n,["",null])),o.push(s),i[0]?t[0]|=2:(t[r-2]=0,t[r]=s)):o.push(i)}return o},lu=new Map;function iu(e){var t=lu.get(this);return t||(t=new Map,lu.set(this,t)),
(t=au(this,t.get(e)||(t.set(e,t=(function(n){for(var o,s,r=1,a="",i="",c=[0],f=function($){r===1&&($||(a=a.replace(/^\s*\n\s*|\s*\n\s*$/g,"")))?c.push(0,$,a):r===3&&($||a)?(c.push(3,$,a),r=2):r===2&&a===
"..."&&$?c.push(4,$,0):r===2&&a&&!$?c.push(5,0,!0,a):r>=5&&((a||!$&&r===5)&&(c.push(r,0,a,s),r=6),$&&(c.push(r,$,0,s),r=6)),a=""},d=0;d<n.length;d++){d&&(r===1&&f(),f(d));for(var m=0;m<n[d].length;m++)
o=n[d][m],r===1?o==="<"?(f(),c=[c],r=3):a+=o:r===4?a==="--"&&o===">"?(r=1,a=""):a=o+a[0]:i?o===i?i="":a+=o:o==='"'||o==="'"?i=o:o===">"?(f(),r=1):r&&(o==="="?(r=5,s=a,a=""):o==="/"&&(r<5||n[d][m+1]===
">")?(f(),r===3&&(c=c[0]),r=c,(c=c[0]).push(2,0,r),r=0):o===" "||o==="	"||o===`
`||o==="\r"?(f(),r=2):a+=o),r===3&&a==="!--"&&(r=4,c=c[0])}return f(),c})(e)),t),arguments,[])).length>1?t:t[0]}var l=iu.bind(Ec);var Qh={overview:"M1.5 8.5h3l2-5.5 3 10 2-4.5h3",pages:"M2 3h12v10H2zM2 6h12M4.25 4.5h.01",queues:"M2.5 4h11M2.5 8h8M2.5 12h5",jobs:"M2.5 3.5h11v9h-11zM5.5 8l2 2 3-4",names:"M2.5 2.5h5l6 6-5 5-6-6zM5.\
5 5.5h.01",batches:"M8 2l6 3-6 3-6-3zM2 8l6 3 6-3M2 11l6 3 6-3",schedules:"M8 2a6 6 0 100 12A6 6 0 008 2zM8 5v3l2 1.5",locks:"M3.5 7h9v6.5h-9zM5.5 7V5a2.5 2.5 0 015 0v2M8 9.75v1",workers:"M4 4h8v8H4zM\
6.5 1.5V4M9.5 1.5V4M6.5 12v2.5M9.5 12v2.5M1.5 6.5H4M1.5 9.5H4M12 6.5h2.5M12 9.5h2.5",channels:"M8 8h.01M5.5 5.5a3.5 3.5 0 000 5M10.5 5.5a3.5 3.5 0 010 5M3.4 3.4a6.5 6.5 0 000 9.2M12.6 3.4a6.5 6.5 0 01\
0 9.2",cluster:"M2.5 2.5h11v4.5h-11zM2.5 9h11v4.5h-11zM5 4.75h.01M5 11.25h.01",good:"M8 2a6 6 0 100 12A6 6 0 008 2zM5.5 8.2l1.8 1.8 3.2-3.8",warn:"M8 2.2l6.3 11H1.7zM8 6.5v3M8 11.4h.01",bad:"M8 2a6 6 \
0 100 12A6 6 0 008 2zM8 5v3.5M8 10.8h.01",calm:"M8 2a6 6 0 100 12A6 6 0 008 2zM8 7.5V11M8 5.2h.01",close:"M4.5 4.5l7 7M11.5 4.5l-7 7",delete:"M3 4.5h10M6.5 4.5v-2h3v2M4.5 4.5l.5 9h6l.5-9",theme:"M8 2a\
6 6 0 100 12A6 6 0 008 2zM8 2v12M8 6l3-3M8 9.5l5-5M8 13l5.8-5.8"};function zt({name:e}){return l`<svg class="icon" viewBox="0 0 16 16" aria-hidden="true"><path d=${Qh[e]} /></svg>`}var Wr=()=>{},cu=()=>{};function Hn(e){cu({content:e})}function ao(e){Wr(e)}function uu(){let[e,t]=B(void 0),[n,o]=B(void 0),s=pe(null);[Wr,cu]=[t,o],It(()=>{let i=e&&!e.bad?setTimeout(t,8e3,void 0):0;
return()=>clearTimeout(i)},[e]);let r=()=>s.current?.close();return xe(()=>(n&&s.current?.showModal(),addEventListener("hashchange",r),()=>removeEventListener("hashchange",r)),[n]),l`<dialog ref=${s} aria-labelledby="question" onClose=${()=>s.
current?.open||o(void 0)}>${n?.content(r)}</dialog>
		<div class="messages" role="status">
			${e&&l`<div class="message ${e.bad?"bad":""}">
				<${zt} name=${e.bad?"bad":"good"} />
				<span>${e.text} ${e.href&&l`<a href=${e.href}>Show the job</a>`}</span>
				<button class="plain" aria-label="Dismiss" onClick=${()=>t(void 0)}>
					<${zt} name="close" />
				</button>
			</div>`}
		</div>`}function tt({verb:e,of:t,act:n,ask:o,style:s,children:r}){let[a,i]=B(!1);if(!Xe())return null;async function c(){if(!a){i(!0);try{Wr(await n())}catch(d){Wr({text:Oe(ot(d).message),bad:!0})}i(
!1),ro()}}let f=d=>l`<h2 id="question">${o?.[0]}</h2>
		<p>${o?.[1]}</p>
		<div class="actions">
			<button onClick=${d}>${o?.[2]??"Keep it"}</button>
			<button class=${s==="primary"?s:"danger"} onClick=${()=>(d(),c())}>${e}</button>
		</div>`;return l`<button class=${s} aria-label=${t&&`${e} ${t}`} title=${r?e:void 0}
			aria-disabled=${a} onClick=${o?()=>Hn(f):c}>
		${r??e}
	</button>`}function Ks({kind:e,name:t,paused:n,style:o}){return l`<${tt} verb=${n?"Resume":"Pause"} of=${t} act=${async()=>(await we("POST",ie(e,t,n?"resume":"pause")),{text:n?`Resumed ${t}.`:`Paused\
 ${t}. What runs now will finish.`})} style=${o} />`}function ge({title:e,above:t,badge:n,children:o}){return It(()=>{document.title=`${e} \xB7 ${Je.application?.name??"pogod"}`},[e]),l`<header class="heading">
		<div class="title">
			${t&&l`<a class="above" href=${t[1]}>${t[0]}</a>`}
			<div><h1><bdi>${e}</bdi></h1>${n}</div>
		</div>
		<div class="actions">${o}</div>
	</header>`}function L({title:e,aside:t,children:n}){return l`<section class="card">
		${e&&l`<header><h2>${e}</h2><div class="aside">${t}</div></header>`} ${n}
	</section>`}function Pe({label:e,value:t,note:n,href:o,tone:s}){return l`<${o?"a":"div"} class="figure" href=${o}>
		<span class="label">${e}</span>
		<span class="value ${s??""}">${t}</span>
		<span class="note">${n}</span>
	<//>`}function ue({tone:e="calm",children:t}){return l`<span class="badge ${e}">${t}</span>`}function oe({title:e,children:t}){return l`<div class="empty"><strong>${e}</strong><p>${t}</p></div>`}function Q({
tone:e,children:t}){return l`<div class="callout ${e}"><${zt} name=${e} /><div>${t}</div></div>`}function ne({of:e}){return e.problem?l`<${Q} tone="bad">${Oe(e.problem.message)}<//>`:l`<div class="loading"></div>`}
function fe({at:e}){return e?l`<time datetime=${e} title=${Se(E(e))}>${Bn(e)}</time>`:ce}function ut({name:e}){let t=/^[\w\\]+$/.test(e)?e.lastIndexOf("\\")+1:0;return l`<bdi><span class="namespace">${e.
slice(0,t)}</span>${e.slice(t)}</bdi>`}function fu({tags:e}){return e.map(t=>l`<a class="tag" href=${A("jobs",{tag:t})}>${t}</a>`)}function jn({n:e,href:t,label:n,tone:o}){return e===0?l`<span class="faint">0</span>`:
l`<a class="count ${o??""}" href=${t} aria-label="${M(e)} ${n}">${M(e)}</a>`}function Zt({rows:e}){let t=e.filter(([,n])=>n||n===0);return l`<dl class="facts">${t.map(([n,o])=>l`<dt>${n}</dt><dd>${o}</dd>`)}</dl>`}
function Eo({label:e,children:t}){return l`<pre tabindex="0" role="group" aria-label=${e}>${t}</pre>`}function En({label:e,options:t,param:n,value:o}){return l`<div class="choice" role="group" aria-label=${e}>
		${t.map(([s,r])=>l`
			<a href=${_e({[n]:s,from:""})} aria-current=${s===o}>${r}</a>
		`)}
	</div>`}function St({label:e,param:t="match",page:n="from",value:o=""}){let[s,r]=B(o),a=pe(0);It(()=>r(c=>c.trim()===o?c:o),[o]),xe(()=>()=>clearTimeout(a.current),[]);function i({currentTarget:{value:c}}){
r(c),clearTimeout(a.current);let f=Object.fromEntries([n].flat().map(d=>[d,""]));a.current=setTimeout(()=>Co(_e({[t]:c.trim(),...f})),150)}return l`<input type="search" aria-label=${e} placeholder=${e} value=${s} onInput=${i} />`}
function us(e,t=""){return e.toLowerCase().includes(t.toLowerCase())}function Ro(e){try{return e(localStorage)??null}catch{return null}}var Ma=new URL("icon.svg",import.meta.url).href,Kh=new Map([["pages","pages"],["schedules","schedules"],["locks","locks"],["channels","websockets"]]);function du({entry:e,overview:t,away:n,onSignOut:o}){
let s=pe(null);xe(()=>{let m=s.current?.querySelector("[aria-current]");s.current?.scrollTo((m?.offsetLeft??0)-100,0)},[e,!t]);let r=t?.troubled_tasks?.total??0,a=[["","Overview"],["pages","Pages",t?.
pages.failing,"failed lately"],["queues","Queues"],["jobs","Jobs",t?.jobs.failed,"failed"],["names","Job classes"],["batches","Batches"],["schedules","Schedules",t&&t.schedules.failing_total+r,"failin\
g"],["locks","Locks"],["workers","Workers"],["channels","Channels"],["cluster","Cluster",t?.nodes.down.length,"down"]],{application:i}=Je,c=a.filter(([m,,$])=>m===e||$||Yh(m,t)),f=Je.name==="anyone"?t?.
node.mode:Je.name,d=()=>Xc().then(o,o);return l`<nav class="navigation" aria-label="Views">
		<a class="brand" href=${A("")}>
			<img src=${Ma} alt="" width="24" height="24" />
			<span>${i?.name??"pogod"}</span>
		</a>
		<ul ref=${s}>
			${c.map(([m,$,h,_])=>l`<li>
				<a href=${A(m)} aria-current=${m===e?"page":void 0}>
					<${zt} name=${m||"overview"} />
					${$}
					${!!h&&l`<span class="wrong">${Wn(h)}<span class="unseen"> ${_}</span></span>`}
				</a>
			</li>`)}
		</ul>
		<div class="about">
			<div class="who">
				${t&&l`<p class="live ${n?"bad":"good"}" title="pogod ${t.node.version}">
					${t.node.name}
				</p>`}
				<p>${f}${Je.role==="read"&&" \xB7 read only"}</p>
				${i&&/^https?:/.test(i.url)&&l`
					<p><a href=${i.url}>To the application</a></p>
				`}
			</div>
			${Je.session&&l`<button class="link" onClick=${d}>Sign out</button>`}
			<${Zh} />
		</div>
	</nav>`}function Yh(e,t){if(e==="batches")return!!Je.batches;let n=Kh.get(e);return!n||!!t?.uses[n]}var Oa="pogod theme",Ca=matchMedia("(prefers-color-scheme: dark)");function pu(e){document.documentElement.
dataset.theme=e??(Ca.matches?"dark":"light"),dispatchEvent(new Event("theme"))}var mu=()=>pu(Ro(e=>e.getItem(Oa)));Ca.addEventListener("change",mu);mu();function Zh(){let[,e]=B(""),t=document.documentElement.
dataset.theme==="dark"?"light":"dark";function n(){let o=t==="dark"===Ca.matches;Ro(s=>o?s.removeItem(Oa):s.setItem(Oa,t)),pu(t),e(t)}return l`<button class="plain" aria-label="Use ${t} colours" title="Use ${t} colours" onClick=${n}>
		<${zt} name="theme" />
	</button>`}function ye({label:e,columns:t,rows:n,id:o,order:s}){let r=t.filter(m=>m!==!1),a=pe(null),i=pe(new Map),c=m=>i.current.get(o(m))??i.current.size,f=cs(a.current)?[...n].sort((m,$)=>c(m)-c($)):n;i.current=
new Map(f.map((m,$)=>[o(m),$]));let d=r.map(m=>l`
		<th scope="col" class=${m.style} aria-sort=${m.order&&m.order===s?"descending":void 0}>
			${m.order?l`<a href=${_e({order:m.order})}>${m.title}</a>`:l`<span>${m.title}</span>`}
		</th>
	`);return l`<table aria-label=${e}>
		<thead>
			<tr>${d}</tr>
		</thead>
		<tbody ref=${a}>
			${f.map(m=>l`<tr key=${o(m)}>
				${r.map($=>l`<td class=${$.style}>${$.cell(m)}</td>`)}
			</tr>`)}
		</tbody>
	</table>`}var at=50;function Pt(e){return/^\d{1,9}$/.test(e.from??"")?Number(e.from):0}function Et({from:e,total:t,param:n="from",size:o=at}){if(t<=o&&e===0)return null;let s=Math.min(e+o,t);return l`<footer>
		<span>${M(Math.min(e+1,s))} to ${M(s)} of ${M(t)}</span>
		<div class="actions">
			${e>0&&l`
				<a class="button" href=${_e({[n]:Math.max(e-o,0)||""})}>Previous</a>
			`}
			${s<t&&l`<a class="button" href=${_e({[n]:s})}>Next</a>`}
		</div>
	</footer>`}function hu({cancelled_at:e,finished_at:t,pending:n,failed:o}){return e?["Cancelled","warn"]:o>0&&n<=o?["Failed","bad"]:t?["Finished","good"]:["Running","accent"]}function Xh({batch:{id:e,name:t,cancelled_at:n,
finished_at:o}}){let s=async()=>(await we("POST",ie("batches",e,"cancel")),{text:"Cancelled the batch."}),r=[`Cancel the batch ${t||e}?`,"Its jobs still start, and can see that it is cancelled."];return!n&&
!o&&l`
		<${tt} verb="Cancel" of="the batch ${t||e}" style="small" act=${s} ask=${r} />
	`}function $u({params:e}){let t=j(Je.batches?ae("batches",{match:e.match,cursor:e.from}):"",Te),{batches:n,next_cursor:o}=t.data??{},s=[{title:"Batch",cell:a=>l`<div class="with-badge">
				<a class="row" href=${A("jobs",{tag:a.tag})}>${a.name||a.id}</a>
				<${ue} tone=${hu(a)[1]}>${hu(a)[0]}<//>
			</div>`},{title:"Progress",style:"w11 medium",cell:a=>l`<progress aria-label="Progress" max="100" value=${a.progress}></progress>`},{title:"Completed",style:"number w8",cell:a=>`${M(a.total-a.pending)}\
 of ${M(a.total)}`},{title:"Failed",style:"number w5",cell:a=>l`<${jn} n=${a.failed} tone="bad" label="failed"
				href=${A("jobs",{state:"failed",tag:a.tag})} />`},{title:"Created",style:"number w8 small muted",cell:a=>l`<${fe} at=${a.created_at} />`},Xe()&&{title:"Actions",style:"buttons w7 small",cell:a=>l`<${Xh} batch=${a} />`}];
if(!Je.batches)return l`<${ge} title="Batches" />
			<${L}>
				<${oe} title="Batches belong to Laravel">
					They show at <code>/pogod</code> of an application that has the table <code>job_batches</code>.
				<//>
			<//>`;let r=e.match?"No batch has such a name":"No batches yet";return l`<${ge} title="Batches"><${St} label="Find a batch" value=${e.match} /><//>
		<${L}>
			${!n&&l`<${ne} of=${t} />`}
			${n?.length===0&&l`<${oe} title=${r}>
				Dispatch one with <code>Bus::batch()</code>, and watch its progress here.
			<//>`}
			${!!n?.length&&l`
				<${ye} label="Batches" columns=${s} rows=${n}
					id=${a=>a.id} />
			`}
			${(o||e.from)&&l`<footer>
				<span></span>
				<div class="actions">
					${e.from&&l`<a class="button" href=${_e({from:""})}>Newest</a>`}
					${o&&l`<a class="button" href=${_e({from:o})}>Older</a>`}
				</div>
			</footer>`}
		<//>`}var zn=e=>e.name||e.id;function fs(){let{data:e}=j("nodes",lt*4);return t=>e?.nodes.find(n=>n.id===t)?.name||t}function gu(){let e=j("nodes",$e),t=e.data?.nodes;return l`<${ge} title="Cluster" />
		${t?l`
			<${e$} nodes=${t} />
			<div class="nodes">${t.map(n=>l`<${n$} key=${n.id} node=${n} />`)}</div>
		`:l`<${ne} of=${e} />`}`}function e$({nodes:e}){let t=e.filter(a=>a.voter),n=e.filter(a=>!a.up).map(zn),o=t.filter(a=>a.up).length-(Math.floor(t.length/2)+1);if(e.length===1)return l`<${Q} tone="calm">
			<b>One node.</b> With three, any one may fail. <code>pogod cluster init</code> is the first step.
		<//>`;let s=n.length?`${n.join(", ")} ${n.length>1?"are":"is"} down.`:`All ${e.length} nodes are up.`;if(o<0||!e.some(a=>a.leader))return l`<${Q} tone="bad">
			<b>${s}</b> There is no leader, and nothing can change until most voting nodes reach each other.
		<//>`;let r=o?`${H(o,n.length?"more voting node":"voting node")} may fail.`:"It stops if a further voting node fails.";return l`<${Q} tone=${n.length?"warn":"good"}>
		<b>${s}</b> ${n.length>0&&"The cluster goes on. "}${r}
	<//>`}var Pa=(e,t)=>l`<span class=${e?"bad":""}>${t}</span>`;function t$(e){return e===null?ce:Pa(Math.abs(e)>=1e3,Math.abs(e)<1?"in step":`${re(Math.abs(e)/1e3)} ${e>0?"ahead":"behind"}`)}function n$({
node:e}){let{report:t,up:n}=e,o=e.leader?"Leader":e.voter?"Follower":"No vote",s=l`<${ue} tone=${n?e.leader?"accent":"calm":"bad"}>${n?o:"Down"}<//>`,r=t?.storage,a=[["Last heard",!n&&l`<${fe} at=${e.
last_heard_at} />`],["Behind by",e.lag?H(e.lag,"change"):"nothing"],["Clock",n&&t$(e.clock_offset_ms)],["Round trip",n&&!e.self&&re(e.round_trip_ms/1e3)],["Free disk",r&&Pa(r.low_space,Yt(r.disk_free_bytes))],
["Data and log",r&&`${Yt(r.file_bytes)} and ${Yt(r.log_bytes)}`],["A write takes",r&&Pa(r.slow,r.sync_median_ms?re(r.sync_median_ms/1e3):ce)],["WebSockets",t?.hub&&M(t.hub.connections)],["Up for",t&&rt(
t.started_at)],["Version",t?.version],["Address",e.address],["Id",l`<code>${e.id}</code>`]];return l`<${L} title=${l`${zn(e)} ${s}`} aside=${e.self&&"shows this page"}>
		${t?.notes.map(i=>l`<${Q} tone="warn">${Oe(i)}<//>`)}
		${n&&e.error&&l`<${Q} tone="warn">${Oe(e.error)}<//>`}
		<${Zt} rows=${a} />
	<//>`}function o$({effect:e,key:t,app:n,subject:o,node:s}){let r=[`node ${zn(s)}`,`app ${n}`,o].filter(Boolean).join(" \xB7 ");return l`<p class="remark">${Oe(e)} ${t&&l`Raise <code>${t}</code>.`}</p>
		<p class="muted"><bdi>${r}</bdi></p>`}var s$=[{title:"What happened",cell:o$},{title:"Times",style:"number w6",cell:e=>M(e.count)},{title:"Last",style:"w7 small",cell:e=>l`<${fe} at=${e.last_at} />`}];
function bu(){let{data:e}=j("nodes",Te),t=(e?.nodes??[]).flatMap(n=>(n.report?.hub?.limits??[]).map(o=>({...o,node:n}))).sort((n,o)=>Date.parse(o.last_at)-Date.parse(n.last_at));return t.length>0&&l`<${L} title="Limits reached" aside="since each node started">
		<${ye} label="Limits reached" columns=${s$} rows=${t}
			id=${n=>`${n.node.id} ${n.name}`} />
	<//>`}var r$=[{title:"Channel",cell:({name:e})=>l`<bdi title=${e}>${e}</bdi>`},{title:"Kind",style:"w7 small muted",cell:({kind:e})=>e},{title:"Users",style:"number w6 small",cell:({users:e})=>e===null?l`<span class="faint">${ce}</span>`:
M(e)},{title:"Subscribers",style:"number w7",cell:({subscribers:e})=>M(e)}];function _u({params:e}){let t=j("apps",Te),n=t.data?.apps??[],o=n.find(({id:d})=>d===e.app)??n.at(0),s=j(o?ae(ie("apps",o.id,
"channels"),{match:e.match,limit:100}):"",Te),{channels:r,total:a=0,unanswered:i=[]}=s.data??{},c=e.match?"No channel has such a name":"No channel has a subscriber",f=o&&l`
		<${L} title=${o.id} aside="${H(o.connections,"connection")} · ${H(o.channels,"channel")}">
			${!r&&l`<${ne} of=${s} />`}
			${r?.length===0&&l`<${oe} title=${c}>
				A channel shows here while a browser is subscribed to it.
			<//>`}
			${!!r?.length&&l`
				<${ye} label="Channels" columns=${r$} rows=${r}
					id=${d=>d.name} />
				${a>r.length&&l`<footer>
					The largest ${r.length} of ${M(a)}. Find others by their name.
				</footer>`}
			`}
		<//>
	`;return l`<${ge} title="Channels">
			${o&&l`<${St} label="Find a channel" value=${e.match} />`}
			${n.length>1&&l`
				<${En} label="App" param="app" value=${o?.id} options=${n.map(({id:d})=>[d,d])} />
			`}
		<//>
		${!t.data&&l`<${ne} of=${t} />`}
		${t.data&&!o&&l`<${L}>
			<${oe} title="No WebSocket app">
				Add a <code>[[websocket.app]]</code> to pogod.toml and restart the node.
				Browsers can then connect with any Pusher client.
			<//>
		<//>`}
		${i.length>0&&l`<${Q} tone="warn">
			The sockets of ${i.join(", ")} are not counted.
		<//>`}
		${o&&l`<${bu} />`}
		${f}`}var wu=e=>yu(e,{lenient:!1}),Ra=e=>yu(e,{lenient:!0});function yu(e,{lenient:t}){if(!/^(?:[aOCE]:\d+:["{]|s:\d+:")/.test(e))return;let n=new Ea(e,t);try{let o=n.value(0);return n.atEnd()?o:void 0}catch(o){
if(o instanceof SyntaxError)return;throw o}}var l$=new TextDecoder("utf-8",{ignoreBOM:!0}),Ea=class{#t;#a;#e=0;#l=!1;constructor(t,n){this.#a=n,this.#t=new TextEncoder().encode(t)}atEnd(){return this.#l||
this.#e===this.#t.length}value(t){let n=this.#r(2);if(t>64)throw new SyntaxError("too deep");switch(n){case"N;":return{kind:"literal",text:"null"};case"b:":return{kind:"literal",text:String(this.#o(";")===
"1")};case"i:":case"d:":return{kind:"literal",text:this.#o(";")};case"r:":case"R:":return{kind:"literal",text:`the same as value ${this.#o(";")}`};case"s:":return{kind:"string",text:this.#n('"','";')};case"\
E:":return{kind:"literal",text:this.#n('"','";').replace(":","::")};case"a:":{let o=this.#i(t);return{kind:o.every(([s],r)=>s===String(r))?"list":"object",text:"",members:o}}case"O:":return{kind:"obje\
ct",text:this.#n('"','":'),members:this.#i(t)};case"C:":return{kind:"object",text:this.#n('"','":'),members:[["data",{kind:"string",text:this.#n("{","}")}]]}}throw new SyntaxError("an unknown type")}#i(t){
let n=this.#c();this.#s("{");let o=[],s="\u2026";try{for(;o.length<n;){if(s=this.#u(t+1),o.push([s,this.value(t+1)]),this.#l)return o;s="\u2026"}this.#s("}")}catch(r){if(!this.#a||!(r instanceof SyntaxError))
throw r;this.#l=!0,o.push([s,{kind:"literal",text:"cut off"}])}return o}#u(t){let{text:n}=this.value(t);return n.startsWith("\0")?n.slice(n.lastIndexOf("\0")+1):n}#n(t,n){let o=this.#c();this.#s(t);let s=this.#r(
o);return this.#s(n),s}#c(){let t=this.#o(":");if(!/^\d{1,9}$/.test(t))throw new SyntaxError("no length");return Number(t)}#o(t){let n=this.#r(this.#t.indexOf(t.charCodeAt(0),this.#e)-this.#e);return this.#e++,
n}#s(t){if(this.#r(t.length)!==t)throw new SyntaxError(`no ${t}`)}#r(t){if(t<0||this.#e+t>this.#t.length)throw new SyntaxError("cut off");return l$.decode(this.#t.subarray(this.#e,this.#e+=t))}};var vu="passw(?:or)?d|passphrase|(?<![a-z])(?:pass|pwd|otp|pin|cv[cv])(?![a-z])|secret|token|credential|authorization|cookie|signature|(?:api|access|private)[-_ ]?key|card[-_ ]?number",a$=new RegExp(vu,
"i"),i$=new RegExp(`(?:${vu})[\\w-]{0,32}\\\\*["']?\\s?[=:;]|\\bBearer (?=\\S{16})|://[^/:@\\s]{0,128}:(?=[^/@\\s]{1,256}@)`,"i"),Hr="\u2022\u2022\u2022\u2022\u2022\u2022",Zs=e=>a$.test(e);function jr(e){
let t=i$.exec(e);return t?e.slice(0,t.index+t[0].length)+Hr:e}function io(e){return ku(e)??wu(e)??{kind:"string",text:e}}function zr(e){return ku(`[${e}]`)?.members?.[0]?.[1]??{kind:"string",text:e}}var Xs=e=>/^\{"pogodEncrypted":"[^"]*"\}$/.
test(e);function Br(e){return e.kind==="string"?io(e.text):e}function ku(e){if(!/^\s*[[{]/.test(e))return;function t(n,o,s){return typeof o=="string"?{kind:"string",text:o}:typeof o!="object"||o===null?
{kind:"literal",text:s?.source??String(o)}:{kind:Array.isArray(o)?"list":"object",text:"",members:Object.entries(o)}}try{return JSON.parse(e,t)}catch{return}}function Vn(e,t){return e?.members?.find(([
n])=>n===t)?.[1]}var xu=/^\{"uuid":.{0,1000}?,"maxTries":(\d+),/;function Su({payload:e,attempts:t,max_attempts:n=0}){let o=xu.exec(e)?.[1];return n===Number(o)+1&&t<n?n-1:n}var Na=e=>xu.test(e);function ds(e){
if(!e.members)return jr(e.text.slice(0,400)).slice(0,200);let t=e.members.filter(([,n])=>n.text!=="null");return Tu(t,0).slice(0,200)}function Tu(e,t){return e.slice(0,8).map(([o,s])=>Zs(o)?`${o}: ${Hr}`:
/^\d+$/.test(o)?Ys(Br(s),t):`${o}: ${Ys(Br(s),t)}`).join(", ")+(e.length>8?", \u2026":"")}function Ys(e,t=0){let n=a=>a.slice(a.lastIndexOf("\\")+1);if(!e.members)return jr(e.text.slice(0,400)).slice(
0,80);let[o,s]=[Vn(e,"class"),Vn(e,"id")];if(e.text.endsWith("\\ModelIdentifier")&&o&&s)return`${n(o.text)} ${Ys(s,t)}`;if(e.text)return n(e.text);let r=t<2?Tu(e.members,t+1):"\u2026";return e.kind===
"list"?`[${r}]`:`{${r}}`}var c$=10*365*86400;function er({awaits:e,due_at:t,pushed_at:n}){return!!e&&e.kind!=="sleep"&&!!t&&E(t)-E(n)>=c$}function tr(e){return e.filter(t=>!t.ended_at||Xt(t)?!1:t.children?t.children.completed===
t.children.total:t.kind!=="signal"||t.timed_out)}var u$=new Map([["step",/^(.*): try (\d+) of job \d+-\d+ failed$/s],["sleep",/^(.*): back-off (\d+) of job \d+-\d+$/s]]);function Xt({kind:e,name:t}){let n=u$.
get(e)?.exec(t);return n?{step:n[1],number:Number(n[2])}:void 0}function Ou(e){let n=e.slice(0,5).map(({name:o})=>`\u201C${o}\u201D`);return e.length>5&&n.push(`${M(e.length-5)} more`),new Intl.ListFormat(
"en-GB").format(n)}var bn=e=>e.ended_at??e.started_at??"";function Mu(e,t){let n=Array.from({length:t.length+1},()=>[]);for(let o of[...e].sort((s,r)=>E(bn(s))-E(bn(r)))){let s=E(bn(o)),r=t.findIndex(
a=>o.ended_at?a>=s:a>s);n[r<0?t.length:r].push(o)}return n}var Cu=/(?<!\/views|\/lang)\/(?:vendor|pogod-packages|share\/php|share\/pogod)\/|^phar:/,f$="var/cache/",d$=/^(?!phar:)(.*)(?<!\/views|\/lang)\/(?:vendor|pogod-packages|var\/cache)\//,Vr=e=>/^[A-Z]:\\/.
test(e)?e.replaceAll("\\","/"):e;function Eu(e){let t=c=>c.map(({file:f})=>Vr(f)).filter(Boolean),n=e.flat().flatMap(p$),o=c=>n.some(f=>c.startsWith(f)),s=e.flatMap(c=>c.filter(({within:f},d)=>f||d===
0)),r=t(s).filter(c=>!Cu.test(c)&&!o(c)),a=m$(t(e.flat()))??h$(r.filter(c=>c.includes("/"))),i=c=>a&&c.startsWith(`${a}/`)?c.slice(a.length+1):void 0;return{root:a,isOwn(c){let f=Vr(c),d=i(f);return d?
!Cu.test(`/${d}`)&&!d.startsWith(f$)&&!o(f):r.includes(f)},shorten:c=>(i(Vr(c))??c).replace(/^.*\/share\/php\//,"")}}function p$({file:e,within:t}){let n=/^Pogod\\(?:Laravel\\|Symfony\\)?([\w\\]+)(?:->|::)/.
exec(t)?.[1],o=`/src/${n?.replaceAll("\\","/")}.php`,s=Vr(e);return n&&s.endsWith(o)?[`${s.slice(0,-o.length)}/src/`]:[]}function m$(e){let t=new Map;for(let n of e){let o=d$.exec(n)?.[1];o&&t.set(o,(t.
get(o)??0)+1)}return[...t].sort((n,o)=>o[1]-n[1])[0]?.[0]}function h$(e){let t=e.map(c=>/^.*\/releases\/[^/]+(?=\/)/.exec(c)?.[0]).find(Boolean);if(t)return t;let[n=[],...o]=e.map(c=>c.split("/").slice(
0,-1)),s=n.findIndex((c,f)=>o.some(d=>d[f]!==c)),r=s<0?n:n.slice(0,s),a=r.findLastIndex((c,f)=>f>1&&Pu(c)),i=[n,...o].some(c=>Pu(c[r.length]));return(a<0||i?r:r.slice(0,a)).join("/")}var Pu=e=>e==="ap\
p"||e==="src";var La=String.raw`[\w\\\u0080-\uffff]+`,$$=/@anonymous[^\n]*?:\d+\$[\da-f]+/g,Ur="laravel-serializable-closure://",g$=String.raw`(?:/|[A-Z]:\\|phar://)(?=[^\n]*(?:\.php\b|\.phtml|/artisan:|/console:))[^\n]*`,
Nu=new RegExp(String.raw`^(.*)(?: in |\n)(${g$}|${Ur}.*):(\d+)$`,"s"),b$=new RegExp(`^(${La}(?:@anonymous)?)(?:: (.*))?$`,"s"),Au=`

Next `,_$=new RegExp(`${Au}(?=${La})`),Lu=/^(?:\w+\\|\w*(?:Exception|Error)(?:@anonymous|:| in ))/;function Fu(e){let t=e.replace($$,"@anonymous"),[n="",o]=/^Laravel: (?:(.*?)\nCaused by these, from the first on:\n)?/s.
exec(t)??[],s=w$(t.slice(n.length).trimEnd()).reverse().flatMap(y$),r=o&&Aa(o);if(r&&r.name!==s[0].name&&s.unshift({...r,cut:!0}),!s.some(({frames:f})=>f.length>0))return;let{root:a,isOwn:i,shorten:c}=Eu(
s.map(({frames:f})=>f));return{root:a,chain:s.map(({message:f,frames:d,...m})=>({...m,message:a?f.replaceAll(` in ${a}/`," in "):f,frames:d.map(($,h)=>({...$,file:c($.file),own:i($.file)&&(h===0||$.within!==
"{main}")}))}))}}function w$(e){let t=[],n=!0;for(let o of e.split(_$))(n||Lu.test(o))&&t.push([]),t[t.length-1].push(o),n=/\nStack trace:|:\d+\n#0 |\.php:\d+$/.test(o)||Nu.test(o);return t.map(o=>o.join(
Au))}function y$(e){let t=e.search(/\nStack trace:(?=\n|$)|(?<=:\d+)\n#0 /),n=t<0?e:e.slice(0,t),[,...o]=e.slice(n.length).split(/\n#\d+ /),s=n.replace(/(?<=:\d+)\n(?:S[a-z ]*|#\d*|\n[Next]*)(?:\.\.\.)?$/,
"").split(`
Caused by `),[r,...a]=s.map(Aa);if(r.frames.length===0&&!o.some(c=>/\.php\(\d+\): /.test(c)))return[{...Aa(n),cut:o.length>0}];let{frames:i}=r;for(let c of o){let f=i.at(-1)??{file:"",line:0,within:""};
if(c.startsWith("{main}"))return f.within||="{main}",[{...r,frames:i.map(Ru)},...a];let d=/^(?:\[internal function\]|(.+?)\((\d+)\)): (.*)$/s.exec(c);if(!d)break;let m={file:d[1]??"",line:Number(d[2]??
0),within:""},$=i.length===1&&m.file===f.file&&m.line===f.line;f.within=v$(d[3]),$?Object.assign(f,m):i.push(m)}return[{...r,frames:i.map(Ru),cut:o.length>0},...a]}function Aa(e){let t=Nu.exec(e),n=t?.[2].
includes("...")&&!t[2].startsWith(Ur),[,o=e,s,r]=!n&&t||[],[,a="",i=a?"":o]=b$.exec(o)??[];return{name:a,message:i,frames:s?[{file:s,line:Number(r),within:""}]:[],cut:!1}}function v$(e){let t=/^(.*?(?:->|::))?[\w\\]*\{closure/.
exec(e.split(/\((?!\))/,1)[0]);return t?`${t[1]??""}{closure}`:e.includes("(")?`${e.split("(",1)[0]}()`:""}function Ru(e){if(!e.file.startsWith(Ur))return e;let t=e.line-1,n=e.file.slice(Ur.length).split(
`
`)[t-1]??"";return{file:"queued closure",line:t,within:n.trim()}}var qu=({chain:e})=>e.flatMap(({frames:t})=>t).find(({own:t})=>t);function Du(e){let t=[];for(let[n,o]of e.entries())n>0&&!o.own&&!e[n-
1].own?t[t.length-1].push(o):t.push([o]);return t}var k$=new RegExp(String.raw`^(?:(?:PHP )?Fatal error: +Uncaught |Next )?`+String.raw`(?=${La}(?:@anonymous.*?)?(?::(?: .*)?$| in )`+String.raw`(?:(?!\nStack trace:)[^])*(?<=:\d+)\nStack trace:\n#0 )`,
"gm");function Iu(e){let t=[...e.matchAll(k$)],n=e.indexOf(`
Stack trace:
#0 `,t[0]?.index),o=t.filter(({index:i})=>i<n),s=o.find(([i])=>i),r=o.findLast(({index:i})=>i<(s?.index??n)&&Lu.test(e.slice(i))),a=s&&s[0]!=="Next "?s:r??s??o.at(-1);return a?{output:e.slice(0,a.index),
exception:e.slice(a.index+a[0].length)}:{output:e,exception:""}}function Bu(e){let t=Su(e),n=t&&!Na(e.payload)?e.uncounted_attempts??0:0;return{spent:e.attempts-n,most:t,uncounted:n}}function Jr(e){let{spent:t,most:n,uncounted:o}=Bu(e);return n?o?`${t} of ${n}, an\
d ${o} that ${o===1?"does":"do"} not count`:`${t} of ${n}`:`${t}`}function Hu(e){let{spent:t,most:n,uncounted:o}=Bu(e);return n?o?`${t}/${n} +${o}`:`${t}/${n}`:`${t}`}function ju({payload:e,backoff:t,
max_attempts:n}){let o=t??[];return Na(e)&&o.length+1===n&&o.at(-1)===0?o.slice(0,-1):o}function zu({ended_at:e},t){let n=t.find(o=>o.started_at===e);return n?n.kind==="sleep"?"Went to sleep":"Began t\
o wait":"Postponed"}function Vu({ended_at:e},t){return tr(t).filter(o=>o.kind==="step"||o.kind==="children").findLast(o=>!!o.ended_at&&E(o.ended_at)<=E(e))}var x$=new Map([["acked",["succeeded","good"]],
["failed",["failed","bad"]],["error",["threw an error","bad"]],["timed_out",["timed out","bad"]],["crashed",["crashed its process","bad"]],["released",["was released","warn"]],["unsettled",["ended wit\
hout completing the job","warn"]],["interrupted",["was interrupted","warn"]],["stopped",["was stopped","warn"]]]),ps=({outcome:e})=>x$.get(e)??[e,"calm"];function Gr({history:e,reason:t,output:n}){let o=e.
at(-1);if(!o)return[];let s=!!o.reason&&t.startsWith(o.reason.slice(0,200));return e.with(-1,{...o,reason:s?t:o.reason,output:n||o.output})}function Qr(e,t,n=0){let o=e[t-1],s=o?o.attempt-+(o.outcome===
"postponed"):0;return Math.max(0,(e[t]?e[t].attempt-1:n)-s)}var Wu=e=>e.includes(`
Stack trace:`);function ms(e){let{outcome:t,reason:n}=e,{output:o,exception:s}=Iu(e.output),r=/ in (?!.* in ).*:\d+$/.exec(n)?.[0],a=n?!!r&&s.includes(`${r}
Stack trace:`):t==="released",i=s&&a&&!Wu(n)?{reason:s,output:o}:{reason:n},c=t==="released"&&Wu(i.reason);return{...e,...i,outcome:c?"error":t,kept:n}}function Uu({history:e}){let t=e.at(-1);return t?
t.outcome==="postponed"?"Postponed until":`Backs off after attempt ${t.attempt}, until`:"Scheduled for"}function Vt({title:e,at:t,tone:n="calm",children:o}){return l`<li class="event-${n}">
		<header>
			<h3>${e}</h3>
			${t&&l`<span class="muted">${Se(E(t))} · <${fe} at=${t} /></span>`}
		</header>
		${o}
	</li>`}function Kr({origin:e}){if(!e)return null;let{kind:t,name:n}=e;return t==="job"?l`by the job <a href=${Ge(e)}>${n?l`<${ut} name=${n} />`:e.id}</a>`:t==="schedule"?l`by the schedule <a href=${A(
"schedule",{name:n})}>${n}</a>`:t==="api"&&!n?"through the API":l`${t==="api"?"through the API, by":`by the ${t}`} <code>${n}</code>`}function Yr(e){let{data:t}=j(e?"jobs?state=reserved&limit=100":"",$e);return({id:n})=>t?.jobs.find(o=>o.id===n)?.progress}function Rn({of:e,running:t}){if(!e)return null;let{done:n,total:o,message:s}=e,
r=s&&l` · <bdi>${s}</bdi>`;if(o===void 0)return l`<div class="progress">
			${t&&l`<progress key="open" aria-label="Progress"></progress>`}
			<p><b>${et(n)}</b> done${r}</p>
		</div>`;let a=n>=o?1:n/o;return l`<div class="progress ${t?"":"resting"}">
		<progress aria-label="Progress" value=${String(a)}></progress>
		<p><b>${Po(a)}</b> · ${et(n)} of ${et(o)}${r}</p>
	</div>`}var No=(e="")=>/^remote\/(.+)$/s.exec(e)?.[1],hs=(e="")=>e.startsWith("offer/"),Zr=(e="")=>/^(.{0,63}?\/work-[\da-f]{8}(?:-\d+s)?)\/\d+(?::|$)/s.exec(e)?.[1],Ju="hears of it only at its next step or c\
all of touch(), and may finish its job first.",Gu=`A remote worker without a supervisor ${Ju}`;function Fa(e){return Zr(e)?"Its supervisor kills its process, unless the job ends first.":`A remote work\
er ${Ju}`}function Xr({job:{queue:e,id:t},worker:n,inRow:o}){let s=async()=>(await we("POST",ie("queues",e,"jobs",t,"free"),{worker:n}),{text:"Freed the job."}),r=Zr(n)?"A worker that still lives is e\
nded only when its supervisor hears of this":"A worker that still lives is not stopped",a=l`Do this only if <b><bdi>${n}</bdi></b> has vanished. The attempt ends, and another
		worker can take the job. ${r}, so the job may run twice. Laravel counts
		the try, so it fails a job that has no try left.`;return l`<${tt} verb="Free job" of=${o?t:void 0} style=${o?"small":""} act=${s}
		ask=${[`Free job ${t}?`,a,"Cancel"]} />`}function Nn({text:e,line:t,open:n}){let o=je(()=>Fu(e),[e]);if(!o)return l`<${S$} text=${e} line=${t} open=${n} />`;let[s,...r]=o.chain;return l`<div class="trace">
		<p class="why"><${Qu} of=${s} /></p>
		<${T$} trace=${o} line=${t} />
		${s.frames.length>1&&l`<details open=${n}>
			<summary>Stack trace</summary>
			<${Ku} of=${s} />
		</details>`}
		${r.map(a=>l`<details class="cause">
			<summary>Caused by <${Qu} of=${a} /></summary>
			<${Ku} of=${a} />
		</details>`)}
		<${Xu} title="Original text" text=${e}>
			${o.root&&l`<span>The paths above are relative to <bdi>${o.root}</bdi>.</span>`}
		<//>
	</div>`}function S$({text:e,line:t,open:n}){let[o,...s]=e.replace(/^Laravel: /,"").trimEnd().split(`
`);return e&&l`<div class="trace">
		<p class="why">${o}</p>
		${t&&l`<${Yu} line=${t} />`}
		${s.length>0&&l`<${Xu} title="Whole text" text=${e} open=${n} />`}
	</div>`}function Qu({of:{name:e,message:t}}){return l`${e&&l`<b><${ut} name=${e} /></b>`}${e&&t&&": "}<bdi>${t}</bdi>`}function Yu({line:e}){return l`<p class="culprit">
		<span class="muted">In your code</span> <bdi class="file">${Zu(e)}</bdi>
	</p>`}var Zu=e=>e.split(/(?<=\/)/).map(t=>l`${t}<wbr />`);function T$({trace:e,line:t}){let n=qu(e);if(n)return l`<p class="culprit"><span class="muted">In your code</span> <${qa} of=${n} /></p>`;if(t)
return l`<${Yu} line=${t} />`;let o=e.chain.find(({frames:r})=>r.length>0),s=e.chain.some(({cut:r})=>r);return l`<p class="culprit foreign">
		<span class="muted">In vendor code${s&&". The trace was cut off before your code."}</span>
		${" "}<${qa} of=${o?.frames[0]} />
	</p>`}function qa({of:{file:e,line:t,within:n}}){let o=e?Zu(`${e}:${t}`):"PHP itself";return l`<bdi class="file">${o}</bdi>
		${" "}<bdi class="within">${n}</bdi>`}function Ku({of:{frames:e,cut:t}}){let n=o=>l`<li class=${o.own?"frame own":"frame"}><${qa} of=${o} /></li>`;return l`<ol class="calls">
		${Du(e).map(o=>o[0].own||e.length===1?n(o[0]):l`<li><details>
			<summary>${H(o.length,"vendor frame")}</summary>
			<ol>${o.map(n)}</ol>
		</details></li>`)}
		${t&&l`<li class="muted">The outer frames were not kept.</li>`}
	</ol>`}function Xu({title:e,text:t,open:n,children:o}){let s=pe(null);async function r(){try{await navigator.clipboard.writeText(t),ao({text:"Copied the text."})}catch{getSelection()?.selectAllChildren(
s.current?.querySelector("pre")),ao({text:"The text is selected. Copy it with your browser."})}}return l`<details class="original" ref=${s} open=${n}>
		<summary>${e}</summary>
		<${Eo} label=${e}>${t}<//>
		<p class="muted"><button class="small" onClick=${r}>Copy the text</button> ${o}</p>
	</details>`}function $s({text:e,open:t}){let n=e.replace(/\x1b\[[\d;]*m/g,"").trimEnd();return n&&l`<details open=${t}>
		<summary>Output</summary>
		<${Eo} label="Output">${n}<//>
	</details>`}var ef=new Map([["pause",{label:"Paused",cause:"the end of the pause"}],["hold",{label:"Held",cause:"the end of the queue's hold"}],["concurrency",{label:"Concurrency",cause:"the queue's concurrency l\
imit"}],["rate",{label:"Rate",cause:"the queue's rate limit"}],["group_hold",{label:"Group held",cause:"the end of the group's hold"}],["group_concurrency",{label:"Group concurrency",cause:"the group'\
s concurrency limit"}],["group_rate",{label:"Group rate",cause:"the group's rate limit"}]]),nr=e=>ef.get(e)?.label??e,el=e=>/concurrency|rate/.test(e)?`${nr(e)} limit`:nr(e),gs=e=>ef.get(e)?.cause??(e||
"a free process");function bs({total:e,completed:t,failed:n,cancelled:o}){let s=[`${M(t)} of ${M(e)}`];return n&&s.push(`${M(n)} failed`),o&&s.push(`${M(o)} cancelled`),s.join(", ")}var Ao=(e,t)=>H(e,`${t} child`,`${t}\
 children`),or=(e,t)=>e.reduce((n,o)=>n+(o.children?.[t]??0),0),sr=({steps:e=[]})=>or(e,"failed")+or(e,"cancelled"),tf=({steps:e,children:t})=>e?or(e,"open"):t?.open??0,nf=e=>e.state==="failed"?0:tf(e);
function of(e){return e.steps?sr(e)?`It runs ${Ao(sr(e),or(e.steps,"cancelled")?"failed or cancelled":"failed")} again, and keeps the results of ${Ao(or(e.steps,"completed"),"completed")}.`:"":"If it \
has children, only the failed and the cancelled ones run again."}function sf(e){let t=tf(e);if(e.state==="failed")return t?`It leaves ${Ao(t,"unfinished")} to go on.`:"";let n=!e.steps&&!e.children&&!!e.
step_count;return[t>0&&`It cancels ${Ao(t,"unfinished")}, and any unfinished descendants.`,!t&&sr(e)>0&&"If it has unfinished descendants, they are cancelled.",n&&"If it has unfinished children, they \
are cancelled.",e.parent&&"Its parent counts it as cancelled."].filter(Boolean).join(" ")}var rf=100,O$=600;function Lo({value:e,depth:t=0}){let[n,o]=B(rf),{members:s}=e;if(!s)return l`<${lf} value=${e} />`;let r=t<4&&s.length<=24,a=e.text.endsWith("\\Messenger\\Envelope")?"stamps":void 0,
i=()=>o(n+10*rf);return l`<ul>
		${s.slice(0,n).map(([c,f])=>l`
			<${M$} name=${c} value=${f} depth=${t} open=${r&&c!==a} />
		`)}
		${s.length>n&&l`<li>
			<button class="link" onClick=${i}>${M(s.length-n)} more</button>
		</li>`}
		${s.length===0&&l`<li class="muted">empty</li>`}
	</ul>`}function M$({name:e,value:t,depth:n,open:o}){let s=je(()=>Br(t),[t]),[r,a]=B(o&&(n<2||(s.members?.length??0)<=8)),[i,c]=B(!1),f=l`<bdi class="name">${e}</bdi>`;if(Zs(e)&&!i&&s.text!=="null")return l`<li>
			${f} ${Hr} <button class="link" aria-label="Show ${e}" onClick=${()=>c(!0)}>Show</button>
		</li>`;if(!s.members)return l`<li>${f} <${lf} value=${s} revealed=${i} /></li>`;let d=H(s.members.length,s.kind==="list"?"item":"key");return s.members.length===0?l`<li>${f} <span class="muted">${s.
text||"empty"}</span></li>`:l`<li>
		<details open=${r} onToggle=${$=>a($.currentTarget.open)}>
			<summary>${f} <span class="muted">${s.text||d}</span></summary>
			${r&&l`<${Lo} value=${s} depth=${n+1} />`}
		</details>
	</li>`}function lf({value:{kind:e,text:t},revealed:n=!1}){let[o,s]=B(!1),r=t.slice(0,O$),a=o?t:n?r:jr(r);return l`<bdi class=${e}>${a||'""'}</bdi>
		${a!==t&&l`${" "}<button class="link" onClick=${()=>s(!0)}>Show all</button>`}`}var rr=5,C$=100,P$=4096;function Rt({name:e}){return l`<bdi class="step-name">${e}</bdi>`}function lr({awaits:{kind:e,name:t}}){let n=Xt({kind:e,name:t});return n?l`Waits for try ${n.number+1} of <${Rt} name=${n.
step} />`:e==="children"?l`Waits for the children of <${Rt} name=${t} />`:l`${e==="sleep"?"Sleeps at":"Waits for the signal"} <${Rt} name=${t} />`}function Da({job:e}){return!e.due_at||er(e)?"without \
a time-out":l`until ${Se(E(e.due_at))} (<${fe} at=${e.due_at} />)`}function Ia({name:e,counts:t}){return l`<p><a href=${_e({step:e,state:"",from:""})}>${bs(t)}</a></p>`}function af({steps:e}){let[t,n]=B(
!1),o=a=>a.map(i=>l`<${E$} key="${i.kind} ${i.name}" step=${i} />`),s=e.length>3*rr,r=e.slice(rr);return l`${o(e.slice(0,rr))}
		${s&&l`<li class="fold">
			<button class="link" aria-expanded=${t} onClick=${()=>n(!t)}>
				${t?"Hide":"Show"} ${H(r.length-rr,"more step")}
			</button>
		</li>`}
		${o(s&&!t?r.slice(-rr):r)}`}function E$({step:e}){let[t,n]=R$(e),o=Xt(e),s=l`<span class="muted">${t}</span> <${Rt} name=${o?.step??e.name} />`,r=o?A$:Wa;return l`<${Vt} title=${s} at=${bn(e)} tone="${n} step">
		<p class="muted">${N$(e)}${e.sent_by&&l`, sent <${Kr} origin=${e.sent_by} />`}</p>
		${e.result&&e.result!=="null"&&l`<${r} step=${e} text=${e.result} />`}
		${e.children&&l`<${Ia} name=${e.name} counts=${e.children} />`}
		${e.pushed_count>0&&l`<${L$} step=${e} />`}
	<//>`}function R$({kind:e,name:t,children:n,ended_at:o,timed_out:s}){let r=Xt({kind:e,name:t});return r?e==="step"?[`Failed try ${r.number} of`,"bad"]:["Back-off of","calm"]:n?.failed||n?.cancelled?[
"Children of","bad"]:n?["Children of",n.open?"accent":"good"]:e==="step"?["Step","good"]:e==="sleep"?["Sleep",o?"calm":"warn"]:o&&!s?["Signal","accent"]:["No signal","warn"]}function N$({kind:e,started_at:t,
ended_at:n,until:o,timed_out:s}){if(e==="step"||e==="children"&&!n)return"";if(!t)return"came before any wait for it";if(!n)return"was cut off, because the job expired";let r=re(E(n)-E(t));if(e==="chi\
ldren")return`${s?"timed out":"ended"} after ${r}`;let a=!o||E(n)<E(o)?", ended early by hand":"";return e==="sleep"?`slept for ${r}${a}`:s?`timed out after ${r}${a}`:`came after a wait of ${r}`}function A$({
text:e}){return Xs(e)?l`<p class="result muted">Error encrypted</p>`:l`<p class="why">${e.startsWith('"')?JSON.parse(e):e}</p>`}function Wa({step:{kind:e,name:t},text:n}){let[o,s]=B(!1),r=e==="signal"?
"Value":"Result",a=n.length>P$||Zs(t),i=je(()=>a&&!o?void 0:zr(n),[n,a&&!o]),c=je(()=>a||!i?.members?Yt(new Blob([n]).size):ds(i)||"empty",[n,a]);return Xs(n)?l`<p class="result muted">${r} encrypted</p>`:
i&&!a&&!i.members&&n.length<=C$?l`<p class="result">
			<span class="muted">${r} </span><span class="tree"><${Lo} value=${i} /></span>
		</p>`:l`<details class="result" onToggle=${d=>s(d.currentTarget.open)}>
		<summary>${r} <bdi>${c}</bdi></summary>
		${o&&l`<div class="tree" tabindex="0" role="group" aria-label="${r} of ${t}">
			<${Lo} value=${i} />
		</div>`}
	</details>`}function L$({step:{pushed:e,pushed_count:t}}){return l`<p class="pushed muted">
		<span>Pushed </span>
		${e.map(n=>l`<a class="tag" href=${Ge(n)}>
			<bdi>${n.queue}</bdi> <span class="muted">${n.id}</span>
			${n.duplicate&&l`<span> had the key, so no job was pushed</span>`}
		</a>`)}
		${t>e.length&&l`<span> and ${M(t-e.length)} more</span>`}
	</p>`}var F$=/^Laravel: Illuminate\\Queue\\MaxAttemptsExceededException:/;function cf({job:e}){let t=Gr(e).map(ms),n=t.at(-1),o=n?.kept===e.reason,s=F$.test(e.reason)||!o?t.at(o?-2:-1):void 0,r=o&&n.failed_step,
a=s?.reason&&l`<p class="muted">Attempt ${s.attempt} ${ps(s)[0]}:</p>
		<${Nn} text=${s.reason} line=${s.own_line} />`,i=l`<${Nn} text=${(o?n.reason:e.reason)||"No reason was given"}
		open=${!a} />`,c=r&&l`<span>in the step <${Rt} name=${r} /></span>`;return l`<${L} title="Why it failed" aside=${c}>
		<div class="failure">${a} ${a&&l`<p class="muted">Then the job failed:</p>`} ${i}</div>
	<//>`}var[q$,df]=[.25,1];function tl(e,t=[],n=[]){let o=[...new Set([...e,...t,...n].flatMap(({from:v,to:O})=>[v,O]))];o.sort((v,O)=>v-O);let s=o.slice(1).map((v,O)=>({from:o[O],to:v})),r=s.map(({from:v,to:O})=>O-
v),[a,i]=[ff(o,e),ff(o,n)],c=Math.max(uf(r.filter((v,O)=>a[O])),.001),f=r.filter((v,O)=>!a[O]&&!i[O]),m=e.length+n.length===0||uf(f)<=c*df?1/0:D$(f,c),$=r.map((v,O)=>a[O]?v:Math.min(v,i[O]?c:m)),h=new Map(
[[o[0],{room:0,lost:0}]]),[_,x]=[0,0];for(let[v,{to:O}]of s.entries())_+=$[v],x+=r[v]-$[v],h.set(O,{room:_,lost:x});return{from:o[0],to:o[o.length-1],shortened:s.filter((v,O)=>$[O]<r[O]),place({from:v,
to:O}){let[k,P]=[v,O].map(V=>h.get(V)??{room:0,lost:0}),S=_||1;return{left:k.room/S,width:(P.room-k.room)/S,shortened:P.lost>k.lost}}}}var uf=e=>e.reduce((t,n)=>t+n,0);function ff(e,t){let n=new Map;for(let{
from:s,to:r}of t)n.set(s,(n.get(s)??0)+1),n.set(r,(n.get(r)??0)-1);let o=0;return e.map(s=>(o+=n.get(s)??0)>0)}function D$(e,t){let n=t*df;for(let[o,s]of e.toSorted((r,a)=>r-a).entries()){let r=Math.min(
n/(e.length-o),t*q$);if(s>r)return r;n-=s}return 1/0}var Fo=({kind:e})=>e!=="sleep"&&e!=="signal"&&e!=="backoff",un=({from:e,to:t})=>Math.round((t-e)*1e3)/1e3;function pf(e,t){let{steps:n=[],trail:o=[],history:s}=e,r=Math.min(...n.map(h=>E(h.started_at??
bn(h)))),a=[...o.flatMap(h=>h.history).filter(h=>E(h.ended_at)>=r),...s];if(n.length===0&&!a.some(h=>h.failed_step))return[];let i=a.map(h=>({from:E(h.started_at),to:E(h.ended_at)})),c=e.state==="rese\
rved"&&e.reserved_at?E(e.reserved_at):void 0;c&&i.push({from:c,to:1/0});let f=[...o,e].map(({pushed_at:h})=>E(h)),d=W$(n,i,f,e.ended_at?E(e.ended_at):t),m=(h,_)=>({from:Math.max(h,...d.filter(x=>Fo(x)&&
x.to<=_).map(x=>x.to)),to:_}),$=a.filter(I$).map(h=>({...m(E(h.started_at),E(h.ended_at)),key:`broken ${h.attempt} ${h.ended_at}`,kind:"broken",name:h.failed_step??"",failed:!0,attempt:h}));if(c){let{
from:h}=m(c,1/0);$.push({key:"running",kind:"running",name:"",from:h,to:Math.max(h,t),open:!0})}return[...d.map(h=>({...h,open:h.open&&!e.ended_at})),...$].map(h=>({...h,to:Math.max(h.from,h.to)})).sort(
(h,_)=>h.from-_.from)}function I$({outcome:e,failed_step:t,reason:n}){return e==="released"?!!(t||n):e!=="acked"&&e!=="postponed"}function W$(e,t,n,o){let s=[],r;for(let a of[...e].sort((i,c)=>E(bn(i))-
E(bn(c)))){let i=Xt(a),c=i&&a.kind==="sleep"?"backoff":a.kind,f=E(a.started_at??bn(a)),d=a.ended_at?E(a.ended_at):Math.max(o,f),m=c==="step"?!!i:!!(a.children?.failed||a.children?.cancelled),$={...c===
"step"?B$(a,r,t,n):{from:f},key:`${a.kind} ${a.name}`,kind:c,name:i?.step??a.name,to:d,open:!a.ended_at,failed:m,step:a};s.push($),(c!=="signal"||a.started_at)&&(r=$)}return s}function B$(e,t,n,o){let s=E(
bn(e)),r=t&&t.to<=s?t.to:-1/0,a=n.find(({from:d,to:m})=>d<=s&&s<=m);if(a)return{from:Math.max(a.from,r),unsure:!1};let i=[r,...o,...n.map(({to:d})=>d)].filter(d=>d<=s),c=Math.max(...i);if(c===-1/0)return{
from:s,unsure:!0};let f=c===r&&t?.kind==="step"&&t.step?.attempt===e.attempt;return{from:c,unsure:!f}}var Ba=e=>e.filter(Fo).sort((t,n)=>un(n)-un(t)),H$=16;function mf(e){if(e.length<=H$)return e.map(
s=>[s]);let t=e.filter(({failed:s})=>s).slice(-3),n=new Set([e[0],...e.slice(-3),...Ba(e).slice(0,3),...t]),o=[];for(let[s,r]of e.entries())n.has(r)||n.has(e[s-1])?o.push([r]):o[o.length-1].push(r);return o}var hf=({left:e,width:t})=>({"--left":`${e*100}%`,"--width":`${t*100}%`});function ar({scale:e,of:t,style:n}){let o=e.place(t);return l`<span class="track" aria-hidden="true">
		<span class="bar ${n} ${o.shortened?"shortened":""}" style=${hf(o)}></span>
	</span>`}function nl({scale:e,children:t}){return l`<span class="axis">
		${t}
		<span class="track" aria-hidden="true">
			${e.shortened.map(n=>l`<span class="gap" style=${hf(e.place(n))}></span>`)}
		</span>
	</span>`}var $f=10,j$=65536,Ha={failed:["Failed","bad"],cancelled:["Cancelled","warn"],open:["Unfinished","calm"],completed:["Completed","good"]};function ol({parent:{queue:e,id:t,step:n,key:o}}){let s=A("job",
{queue:e,id:t,step:n});return l`Child of <a href=${s}>job ${t}</a>, with the key <${Rt} name=${o} />`}function ja({of:e}){return l`<div class="progress tally ${e.open?"":"resting"}">
		<progress aria-label="Completed children" value=${String(e.total?e.completed/e.total:1)}></progress>
		<p>${bs(e)}</p>
	</div>`}function gf({job:e,params:t}){let n=e.steps?.filter(s=>s.children)??[],o=n.find(({name:s})=>s===t.step)??n.at(-1);return o&&l`<${z$} key=${o.name} job=${e} step=${o} params=${t} />`}function z$({
job:e,step:t,params:n}){let{name:o,children:s,ended_at:r}=t,{state:a=""}=n,i=Pt(n),c=ie("queues",e.queue,"jobs",e.id,"children"),f=s.open>0||e.state==="ready"||e.state==="reserved",d={name:o,state:a,offset:i,
limit:$f,results:"true"},[m,$]=B(!1),h=j(ae(c,d),f&&!m?$e:lt),_=h.data?.counts??s,x=h.data?.children??[];!m&&x.reduce((P,{result:S=""})=>P+S.length,0)>j$&&$(!0);let v=[["","All"],...Object.entries(Ha).
map(([P,[S]])=>[P,S])],O=_[a||"total"]??0,k=!r&&_.failed>0&&l`<${G$} path=${c} name=${o} failed=${_.failed} />`;return l`<${L} title=${l`<span>Children of <${Rt} name=${o} /></span>`} aside=${k}>
		<div class="inside family">
			<${ja} of=${_} />
			<${En} label="State of the children" options=${v} param="state" value=${a} />
			${h.data&&x.length===0&&l`<p class="muted">No child matches.</p>`}
		</div>
		${!h.data&&l`<${ne} of=${h} />`}
		${x.length>0&&l`<${ye} label="Children" columns=${U$(t,x)} rows=${x}
			id=${P=>P.key} />`}
		<${Et} from=${i} total=${O} size=${$f} />
	<//>`}function V$({started_at:e,ended_at:t}){if(e)return{from:E(e),to:Math.max(E(e),t?E(t):st())}}function U$(e,t){let n=new Map(t.map(f=>[f,V$(f)])),o=[...n.values()].filter(f=>f!==void 0),s=[e.started_at,
e.ended_at].flatMap(f=>f?[{from:E(f),to:E(f)}]:[]),r=tl(o,s),a=f=>n.get(f)&&l`<${ar} scale=${r} of=${n.get(f)}
		style=${f.ended_at?Ha[f.state][1]:"accent open"} />`,i=f=>{let d=n.get(f);return d?f.ended_at?re(un(d)):Ne(un(d)):ce},c=l`<${nl} scale=${r}>
		<span>When it ran</span> <span>+ ${re(un(r))}</span>
	<//>`;return[{title:"Child",style:"child",cell:f=>l`<${J$} child=${f} />${a(f)}`},{title:"Queue",style:"w9 large muted",cell:f=>f.queue},{title:o.length>0?c:"When it ran",style:"when medium",cell:a},
{title:"Time",style:"number w7",cell:i}]}function J$({child:e}){let{state:t,job_state:n,reason:o,result:s}=e,[r,a]=Ha[t],i=l`<bdi>${e.key||e.id}</bdi>`;return l`<div class="with-badge">
			${n?l`<a class="row" href=${Ge(e)}>${i}</a>`:l`<span class="gone">${i}</span>`}
			<${ue} tone=${a}>${t==="open"&&n?xt[n]:r}<//>
		</div>
		${o&&l`<p class="remark bad">${is(o)}</p>`}
		${s&&s!=="null"&&l`
			<${Wa} step=${{kind:"children",name:e.key}} text=${s} />
		`}
		${!n&&l`<p class="muted">Its job is no longer kept.</p>`}`}function G$({path:e,name:t,failed:n}){let o=async()=>{let{count:s}=await we("POST",`${e}/retry`,{name:t}),r=s<n?` ${M(n-s)} had no failed j\
ob, or a unique key that is taken.`:"";return{text:`Retried ${Ao(s,"failed")}.${r}`,bad:s===0}};return l`<${tt} verb="Retry ${Ao(n,"failed")}" style="small primary" act=${o} />`}function bf({state:e,attempts:t,awaits:n,last_attempt:o,history:s}){if(e!=="delayed")return xt[e];if(n&&Xt(n))return"Backing off";if(n)return n.kind==="sleep"?"Sleeping":"Waiting";let r=o??s?.at(-1);return r?.
outcome==="postponed"?"Waiting":r||t>0?"Backing off":"Scheduled"}function co({label:e,of:t,style:n,...o}){return Xe()?l`<button class=${n} aria-label="${e} ${t}" onClick=${()=>Hn(r=>l`<${Q$} ...${o} close=${r} />`)}>${e}</button>`:null}function Q$({title:e,verb:t,act:n,
children:o,close:s}){let[r,a]=B(!1),[i,c]=B("");async function f(d){if(d.preventDefault(),r)return;let m=d.target,$=Object.fromEntries([...new FormData(m)].map(([h,_])=>[h,String(_).trim()]));a(!0);try{
let h=await n($);ao(typeof h=="string"?{text:h}:h),m.isConnected&&s()}catch(h){let _=Oe(ot(h).message);m.isConnected?c(_):ao({text:_,bad:!0})}a(!1),ro()}return l`<form onSubmit=${f}>
		<h2 id="question">${e}</h2>
		${o}
		${i&&l`<div role="alert"><${Q} tone="bad">${i}<//></div>`}
		<div class="actions">
			<button type="button" onClick=${s}>Cancel</button>
			<button class="primary" aria-disabled=${r}>${t}</button>
		</div>
	</form>`}function Un({label:e,children:t}){return l`<label class="field"><span>${e}</span>${t}</label>`}var K$=[60,300,900,3600,4*3600,12*3600,86400,7*86400];function ir(){let[e,t]=B("900");return l`<${Un} label="How long">
		<select name="for" value=${e} onChange=${o=>t(o.currentTarget.value)}>
			${K$.map(o=>l`<option value=${o}>${Ne(o)}</option>`)}
		</select>
	<//>`}function _f({state:e,stopping:t,awaits:n,step_count:o}){return o!==void 0&&e!=="completed"&&!t&&n?.kind!=="children"}function za({job:{id:e,queue:t,awaits:n},label:o,style:s}){let r=n?.kind==="signal"?
n.name:"";async function a({name:i,value:c}){let f=i===r.replace(/[\r\n]/g,"").trim()?r:i,d=await we("POST",ie("queues",t,"signals"),Y$(e,f,c));return d.duplicate?`The job has the signal \u201C${f}\u201D a\
lready, and keeps its first value.`:d.woken?`The signal \u201C${f}\u201D has woken the job.`:`The job does not wait for \u201C${f}\u201D now. It keeps the signal until it does.`}return l`<${co} label=${o} of="to job ${e}" style=${s} title="Signal job ${e}"
			verb="Send" act=${a}>
		<${Un} label="Name">
			<input name="name" required defaultValue=${r} autocomplete="off" autocapitalize="off" />
		<//>
		<${Un} label="Value as JSON (optional)">
			<textarea name="value" rows="3" placeholder="true" spellcheck=${!1} autocapitalize="off"></textarea>
		<//>
		<p class="muted">The first signal of a name counts. It cannot be taken back.</p>
	<//>`}function Y$(e,t,n){let o=n||"true";try{JSON.parse(o)}catch{throw new In(400,'The value is not JSON. Write it like 42, "a text" or {"by": "post"}.')}return`{"job":${JSON.stringify(e)},"name":${JSON.
stringify(t)},"value":${o}}`}function Va({steps:e,step_count:t=0}){return e?tr(e).length>0||e.some(n=>n.children):t>0}function wf({job:e,retry:t,style:n}){let{id:o,steps:s}=e,r=Ou(tr(s??[])),a=r?l`<bdi>${r}</bdi>`:
"all that it has finished",i=sr(e)?"Retry with failed children\u2026":"Retry\u2026",c=s?.some(f=>f.children)?"All children and other jobs":"Jobs";return l`<${co} label=${i} of="job ${o}" style=${n} title="Retry job ${o}?" verb="Retry"
			act=${f=>t(f.route)}>
		<div class="options" role="radiogroup" aria-label="Where it begins">
			<label class="option">
				<input type="radio" name="route" value="retry" defaultChecked />
				<b>From the failed step</b>
				<span class="muted">
					It skips ${a}. The step that failed runs again, and then the rest. ${of(e)}
				</span>
			</label>
			<label class="option">
				<input type="radio" name="route" value="restart" />
				<b>From the start</b>
				<span class="muted">
					It repeats ${a}. ${c} that a step has pushed are pushed again. Only signals are kept.
				</span>
			</label>
		</div>
	<//>`}function yf({kind:e,name:t}){let n=Xt({kind:e,name:t});return n?["End the back-off now?",`The step \u201C${n.step}\u201D gets its next try.`,"Cancel"]:e==="sleep"?["End the sleep now?",`The sle\
ep \u201C${t}\u201D ends, and the job goes on.`,"Cancel"]:["Time out the wait now?",`The wait for \u201C${t}\u201D times out. The job goes on without that signal, and refuses it if it comes.`,"Cancel"]}var Z$={ready:"calm",delayed:"calm",reserved:"accent",failed:"bad",completed:"good"};function sl({job:e}){let{state:t,stopping:n,stopped:o,worker:s}=e;return n||o?l`<${ue} tone="warn">${o?"Stopped":"S\
topping"}<//>`:hs(s)?l`<${ue} tone="calm">Starting<//>`:l`<${ue} tone=${Z$[t]}>${bf(e)}<//>`}function vf({job:e,onGone:t}){let{id:n,queue:o,stopped:s}=e,r=async()=>(t(Ge(await we("POST",ie("queues",o,
"jobs",n,"rerun")))),{text:"It runs again, as a new job."}),a=s?"It starts from the beginning, and repeats what it did before it was stopped.":"It is completed, and will do all its work a second time.\
 It also counts again for a batch or a chain.",i=Va(e)?" All its steps run again, and push their jobs again. It keeps its signals.":"";return l`<${tt} verb="Run again" act=${r} ask=${[`Run job ${n} ag\
ain?`,a+i,"Cancel"]} />`}function rl({job:e,inRow:t,onGone:n}){let{id:o,queue:s,state:r,stopping:a,awaits:i}=e,c=r==="reserved"&&No(e.worker),f=nf(e)>0,d=async(V="retry")=>{let F=await we("POST",ie("q\
ueues",s,"failed",o,V));return n?.(Ge(F)),{text:"Retried as a new job.",href:n?void 0:Ge(F)}},m=async()=>{let V={time_out_waits:i?.kind==="signal"};return await we("POST",ie("queues",s,"jobs",o,"run"),
V),{text:"The job is ready, and runs when a worker is free."}},$=async()=>(await we("DELETE",ie("queues",s,r==="failed"?"failed":"jobs",o))).stopping?{text:`The job was asked to stop.${c?` ${Fa(c)}`:""}`}:
(n?.(),{text:f?"Deleted the job. Its unfinished children are being cancelled.":"Deleted the job."}),h=t?`job ${o}`:void 0,_=t?"small":"primary",x=r==="reserved"?"Stop":"Delete",v=c?`It is not tried ag\
ain. ${Fa(c)}`:"It is interrupted, and not tried again.",O=r==="reserved"?v:"This cannot be undone.",k=Va(e)?l`<${wf} job=${e} style=${_} retry=${d} />`:l`<${tt} verb="Retry" of=${h} style=${_} act=${d} />`,
P=i?.kind==="signal",S=r==="delayed"&&i?.kind!=="children"&&!(P&&t);return l`${r==="failed"&&k}
		${P&&l`<${za} job=${e} label=${t?"Signal\u2026":"Send a signal\u2026"} style=${_} />`}
		${S&&l`<${tt} verb=${P?"Time out the wait":"Run now"} of=${h}
			style=${P?"":_} act=${m} ask=${i?yf(i):void 0} />`}
		${!P&&!t&&_f(e)&&l`<${za} job=${e} label="Send a signal…" />`}
		${c&&!t&&l`<${Xr} job=${e} worker=${c} />`}
		${r!=="completed"&&!a&&l`
			<${tt} verb=${f?`${x} and cancel children`:x} of=${h} style=${t?"plain":""}
					act=${$} ask=${[`${x} job ${o}?`,`${O} ${sf(e)}`]}>
				${t?l`<${zt} name="delete" />`:void 0}
			<//>
		`}`}var X$=262144,kf=String.raw`"((?:[^"\\]+|\\u\w{4}|\\[^u])*)`,eg=new RegExp(String.raw`^\{"uuid":.*?"data":\{"commandName":"[^"]*","command":${kf}`),tg=new RegExp(String.raw`^\{"messenger":1,"(php|body|base64)":${kf}`),
ng=new RegExp("^(?:connection|queue|delay|afterCommit|middleware|chained|chain(?:Connection|Queue|CatchCallbacks)|batchId|messageGroup|deduplicator|debounceOwner|uniqueLockOwner|tries|timeout|backoff|\
maxExceptions|pogodHandle)$"),og=/^Illuminate\\.*\\SendQueued(Mailable|Notifications)$/,sg=/^\{"message":\{.*"(textCharset|htmlTemplate)":/,rg=new Map([["Symfony\\Component\\Mime\\Email",["text","","h\
tml","","attachments"]],["Symfony\\Bridge\\Twig\\Mime\\TemplatedEmail",["htmlTemplate","textTemplate","context"]]]);function Ga(e){let t=e.slice(0,X$),n=eg.exec(t)?.[1];if(n)return ig(Ua(n));let[,o,s=""]=tg.
exec(t)??[];if(s.startsWith("TzozNjpc"))return{kind:"literal",text:"binary",heading:[]};if(o==="body")return ag(Ua(s));let r=Vn(Ra(Ua(s)),"message");return r?.text!=="Symfony\\Component\\Mailer\\Messenge\
r\\SendEmailMessage"?r:dg(Vn(r,"message")??r)}function xf(e,t=[]){let n=Ga(e);return n?.heading?ds(Qa(lg(n.heading,t))):n?ds(n):e.startsWith('{"messenger":1,')?"":ds(io(e))}var Sf=e=>e.filter(([t,n])=>/^(to|cc|bcc|subject)$/.
test(t)||Tf(n));function lg(e,t){let n=t.filter(o=>o.startsWith("to:")).map(o=>o.slice(3));return n.length===0||e.some(([o])=>o==="to")?e:[["to",{kind:"string",text:n.join(", ")}],...e]}var ag=e=>sg.test(
e)?{...io(e),heading:[]}:io(e),Ua=e=>Vn(io(`["${e}"]`),"0")?.text??"",Qa=e=>({kind:"object",text:"",members:e}),Ja=(e=[])=>e.filter(([,{kind:t,text:n,members:o}])=>t==="literal"?n!=="null":n!==""||o?.
length!==0);function ig(e){if(e.startsWith("eyJpdiI6"))return{kind:"literal",text:"encrypted"};let t=Ra(e);if(!t?.members)return;let n=fg(t),o=Qa(n.map(([s,r])=>[s,cg(r)]));return og.test(t.text)?{...o,
heading:Sf(n)}:o}var Tf=({kind:e,text:t})=>e==="object"&&t.endsWith("\\ModelIdentifier"),cg=e=>Tf(e)?{kind:"literal",text:Ys(e)}:e,ug=([e,{text:t}])=>ng.test(e)||e==="job"&&t==="null";function fg(e){let{
text:t,members:n=[]}=e,o=s=>Ja(Vn(e,s)?.members);switch(t){case"Illuminate\\Mail\\SendQueuedMailable":return o("mailable");case"Illuminate\\Broadcasting\\BroadcastEvent":return o("event");case"Illumin\
ate\\Notifications\\SendQueuedNotifications":return[...o("notification"),...n.filter(([s])=>/^(notifiables|channels)$/.test(s))];case"Illuminate\\Events\\CallQueuedListener":{let s=o("data");return s.
length===1&&s[0][1].members?Ja(s[0][1].members):s}}return n.filter(s=>!ug(s))}function dg(e){let n=(Vn(Of(e),"headers")?.members??[]).map(([a,i])=>[a,{kind:"string",text:Mf(i).join(", ")}]),o=rg.get(e.
text),s=o?Ja(e.members).map(([a,i])=>[o[Number(a)],i]):[["message",e]],r=Sf(n).filter(([,{text:a}])=>a);return{...Qa([...n,...s.filter(([a])=>a)]),heading:r}}function Of(e){let t=Vn(e,"0");if(t?.text===
"Symfony\\Component\\Mime\\Header\\Headers")return t;let n=e.members?.findLast(([,{kind:o}])=>o==="list");return n&&Of(n[1])}function Mf({members:e=[]}){return e.flatMap(([t,n])=>n.kind==="string"&&/^(value|address|date|\d+)$/.
test(t)?[n.text]:Mf(n))}function Cf({job:{payload:e,payload_bytes:t},kept:n}){let[o,s]=B(!1),[r,a]=B(!1),i=je(()=>Ga(e),[e]),c=je(()=>i&&!r?i:io(e),[e,r]),f=l`${n<t?`the first ${Yt(n)} of ${Yt(t)}`:Yt(t)}
		${i&&!o&&l`
			<button class="link" onClick=${()=>a(!r)}>${r?"Job data":"Whole payload"}</button>
		`}
		<button class="link" onClick=${()=>s(!o)}>${o?"Show as a tree":"Show as text"}</button>`;return l`<${L} title="Payload" aside=${f}>
		${n<t&&l`<${Q} tone="calm">The rest was not kept, so this job cannot run again as it is.<//>`}
		${o?l`<${Eo} label="Payload">${e}<//>`:l`<div class="tree"><${Lo} key=${r} value=${c} /></div>`}
	<//>`}function Pf({text:e}){let t=je(()=>zr(e),[e]);return l`<${L} title="Result">
		${Xs(e)?l`<p class="inside muted">It is encrypted. Only the application can read it.</p>`:l`<div class="tree"><${Lo} value=${t} /></div>`}
	<//>`}function Ef({job:{queue:e,id:t,worker:n},take:o}){if(hs(n))return null;let s=ie("queues",e,"jobs",t),r=!!No(n);return l`<div class="running">
		<${gg} path="${s}/output" remote=${r} />
		${!r&&l`<${pg} path="${s}/stack" take=${o} />`}
	</div>`}function Ka(){return l`<p class="muted">Nothing was logged to pogod.</p>`}function pg({path:e,take:t}){let[n,o]=B(Number(t)),[s,r]=B({request:0});It(()=>{if(n===0)return;let $=new AbortController;
return Cn(e,$.signal).then(h=>r({request:n,stack:h}),h=>$.signal.aborted||r({request:n,problem:ot(h).message})),()=>$.abort()},[e,n]);let{stack:a,problem:i}=s,c=s.request!==n,f=i??a?.unavailable,m=l`<button class="small" aria-disabled=${c} onClick=${()=>c||
o(n+1)}>
		${s.request===0?"Show the stack":"Look again"}
	</button>`;return l`<${L} title="Where it is now" aside=${m}>
		<div class="inside" aria-live="polite" aria-busy=${c}>
			${s.request===0&&l`<p class="muted">
				${c?"Asking its process\u2026":"Its PHP stack shows the line. The job is not disturbed."}
			</p>`}
			${f&&l`<${Q} tone="warn">There is no stack: ${f}.<//>`}
			${a&&!f&&l`<${mg} stack=${a} />`}
		</div>
		${a&&!f&&l`<${hg} stack=${a} />`}
	<//>`}var Rf=({file:e})=>e!==""&&!e.includes("/vendor/");function mg({stack:{frames:e,at:t,approximate:n}}){let o=e.find(Rf)??e.find(({file:r})=>r),s=o&&l`${o===e[0]?" at ":", called from "}
		<b><bdi>${o.file.split("/").at(-1)}</bdi>, line ${o.line}</b>`;return l`<p class="place">In <code>${e[0].function}</code>${s}</p>
		<p class="muted">Seen <${fe} at=${t} />.${n&&" The job may be further on than this line."}</p>`}function hg({stack:{frames:e,cut:t}}){return l`<div class="inside"><div class="frames" tabindex="0" role="group" aria-label="Stack">
		<ol>
			${e.map(n=>l`<li class=${Rf(n)?"own":""}>
				<bdi>${n.function}</bdi>
				${n.file&&l`<bdi class="muted">${n.file}:${n.line}</bdi>`}
			</li>`)}
		</ol>
		${t&&l`<p class="muted">The outer frames are left out.</p>`}
	</div></div>`}var $g=8;function gg({path:e,remote:t}){let{data:n,problem:o}=j(e,$e),s=n?.output.replace(/\x1b\[[\d;]*m/g,"").trimEnd(),r=pe(null),a=pe(!0);xe(()=>{a.current&&r.current?.scrollTo(0,r.current.
scrollHeight)},[s]);let i=()=>{let{scrollHeight:m=0,scrollTop:$=0,clientHeight:h=0}=r.current??{};a.current=m-$-h<$g},c=!(t&&n?.running)&&n?.unavailable,f=n?c&&`No output can be shown: ${c}`:o?.message,
d=f?l`<p class="muted">${Oe(f)}</p>`:n&&l`<${Ka} />`;return l`<${L} title="Output so far"><div class="inside">
		${s?l`<pre ref=${r} onScroll=${i} tabindex="0" role="group"
				aria-label="Output so far">${s}</pre>`:d}
	</div><//>`}function Nf({job:e}){let t=pf(e,st());if(t.length===0)return null;let[n,o]=[t.filter(Fo),t.filter(i=>!Fo(i))],s=n.filter(i=>i.unsure),r=tl(n.filter(i=>!i.unsure),o,s),[a]=Ba(t);return l`<${L} title="Steps"><div class="bars">
		${n.length>1&&l`<p class="longest">
			<span class="muted">Longest: </span>
			${a.name?l`<${Rt} name=${a.name} />`:l`<${Ff} of=${a} />`}
			<span>, </span><b>${Lf(a)}</b>
		</p>`}
		<${nl} scale=${r}><span>${Se(r.from)}</span> <span>+ ${re(un(r))}</span><//>
		<ol aria-label="Steps">
			${mf(t).map(i=>l`
				<${i.length>1?bg:Af} key=${i[0].key} spans=${i} span=${i[0]} scale=${r} />
			`)}
		</ol>
		<p class="muted key-to-bars">
			${r.shortened.length>0&&"Where the line is dotted, time is drawn shorter. "}
			${s.length>0&&"A time with \u201Cup to\u201D includes the wait for a worker."}
		</p>
	</div><//>`}function Af({span:e,scale:t}){let n=[_g(e),!Fo(e)&&"idle",e.open&&"open"].filter(Boolean).join(" ");return l`<li class="span">
		<span class="what"><${Ff} of=${e} /></span>
		<${ar} scale=${t} of=${e} style=${n} />
		<span class="took">${Lf(e)}</span>
	</li>`}function bg({spans:e,scale:t}){let[n,o]=B(!1),s={from:e[0].from,to:Math.max(...e.map(({to:r})=>r))};return l`<li class="span">
			<span class="what">
				<button class="link" aria-expanded=${n} onClick=${()=>o(!n)}>
					${n?"Fold":"Unfold"} ${H(e.length,"step")}
				</button>
			</span>
			<${ar} scale=${t} of=${s} style="calm many" />
			<span class="took muted">${re(un(s))} in all</span>
		</li>
		${n&&e.map(r=>l`<${Af} key=${r.key} span=${r} scale=${t} />`)}`}function _g(e){return e.failed?"bad":e.open?"accent":e.step?.timed_out?"warn":Fo(e)?"good":"calm"}function Lf(e){let{kind:t,open:n,unsure:o,
step:s,from:r}=e;if(t==="signal"&&!s?.started_at)return"no wait";if(!n)return`${o?"up to ":""}${re(o?un(e)||.001:un(e))}`;let a=(t==="sleep"||t==="backoff")&&s?.until;return`${Ne(un(e))} ${a?`of ${re(
E(a)-r)}`:"so far"}`}function Ff({of:{kind:e,name:t,step:n,attempt:o}}){let s=l`<${Rt} name=${t} />`,r=i=>l`${s} <span class="muted">${i}</span>`;if(e==="running")return l`<b>Running now</b>`;if(o){let[
i]=ps(ms(o));return t?r(`threw in attempt ${o.attempt}`):l`<b>Attempt ${o.attempt}</b> <span class="muted">${i}</span>`}if(n?.children){let i=_e({step:t,state:"",from:""});return r(l`<a href=${i}>children: ${bs(
n.children)}</a>`)}if(e==="signal")return r(n?.timed_out?"signal, timed out":"signal");if(e!=="step")return r(e==="sleep"?"sleep":"back-off");let a=n&&Xt(n);return a?r(`try ${a.number} failed`):s}var wg=65536,yg=262144,vg=256;function qf({payload:e,state:t,progress:n,result:o="",steps:s=[]}){return e.length+o.length>wg?t==="reserved"&&n?Te:lt*4:s.reduce((a,i)=>a+vg+(i.result?.length??0),0)<=yg?
$e:t==="ready"||t==="reserved"?Te:lt}function Df({params:e}){let{queue:t="",id:n="",stack:o}=e,[s,r]=B($e),a=j(ie("queues",t,"jobs",n),s),i=fs(),{data:c,problem:f}=a,d=je(()=>new Blob([c?.payload??""]).
size,[c?.payload]);if(c&&qf(c)!==s&&r(qf(c)),!c||f?.status===404){let O=l`<${L}>
			<${oe} title="This job is no longer here">
				It was deleted, or completed and not kept.
				See <a href=${A("jobs",{queue:t})}>the other jobs of ${t}</a>.
			<//>
		<//>`;return l`<${ge} title="Job ${n}" above=${["Jobs",A("jobs")]} />
			${f?.status===404?O:l`<${ne} of=${a} />`}`}let m=A("jobs",{queue:t,state:c.state}),$=[c.stopped?`Jobs of ${t}`:`${xt[c.state]} in ${t}`,m],h=l`<${sl} job=${c} />`,_=d>=c.payload_bytes,x=location.hash,
v=O=>{location.hash===x&&Co(O??m)};return l`<${ge} title=${c.name||`Job ${c.id}`} above=${$} badge=${h}>
			<${rl} job=${c} onGone=${v} />
			${c.state==="completed"&&_&&l`<${vf} job=${c} onGone=${v} />`}
		<//>
		${c.id!==n&&l`<${Q} tone="calm">
			Job <code>${n}</code> was retried. This is its newest job, <code>${c.id}</code>.
		<//>`}
		${c.dead_letter&&l`<${Q} tone="calm">
			pogod has pushed this job to report a failed job. Its payload says which one.
		<//>`}
		${c.parent&&l`<${Q} tone="calm">
			<${ol} parent=${c.parent} />, in its step <${Rt} name=${c.parent.step} />.
		<//>`}
		${c.awaits&&l`<${Q} tone="calm"><${lr} awaits=${c.awaits} /> <${Da} job=${c} />.<//>`}
		${c.state==="delayed"&&!c.awaits&&c.due_at&&l`<${Q} tone="calm">
			${Uu(c)} ${Se(E(c.due_at))} (<${fe} at=${c.due_at} />).
		<//>`}
		${c.state==="failed"&&l`<${cf} job=${c} />`}
		${c.progress&&l`<${L} title=${c.state==="reserved"?"Progress":"Last progress"}>
			<div class="inside"><${Rn} of=${c.progress} running=${c.state==="reserved"} /></div>
		<//>`}
		${c.result&&l`<${Pf} text=${c.result} />`}
		${c.state==="reserved"&&l`
			<${Ef} key="${c.id} ${c.reserved_at}" job=${c} take=${!!o} />
		`}
		<${Nf} key=${c.id} job=${c} />
		<${gf} job=${c} params=${e} />
		<div class="job">
			<${L} title="History"><${Sg} job=${c} nameOf=${i} /><//>
			<div class="stack">
				<${Cf} job=${c} kept=${d} />
				<${L} title="Details"><${kg} job=${c} /><//>
			</div>
		</div>`}function kg({job:e}){let t=e.state==="reserved"&&Zr(No(e.worker));return l`<${Zt} rows=${[["Id",l`<code>${e.id}</code>`],["Retry of",e.original_id!==e.id&&l`<code>${e.original_id}</code>`],[
"Payload",e.payload_corrected&&"corrected by an admin"],["Job class",e.name&&l`<a href=${A("name",{name:e.name})}><${ut} name=${e.name} /></a>`],["Queue",l`<a href=${A("queue",{name:e.queue})}>${e.queue}</a>`],
["Group",e.group&&l`
			<a href=${A("jobs",{queue:e.queue,group:e.group})}><bdi>${e.group}</bdi></a>
		`],["Supervisor",t&&l`
			<a href=${A("workers",{match:t})}><bdi>${t}</bdi></a>
		`],["Tags",e.tags.length>0&&l`<div class="tags"><${fu} tags=${e.tags} /></div>`],["Priority",e.priority],[e.original_id===e.id?"Attempts":"Attempts of this retry",Jr(e)],["At most once",e.at_most_once&&
"yes"],["Time-out",e.timeout&&re(e.timeout)],["Back-off",ju(e).map(re).join(", ")],["Expires",e.expires_at&&l`<${fe} at=${e.expires_at} />`],["Unique key",e.unique_key]]} />`}var[If,xg]=[-1/0,1/0];function Sg({
job:e,nameOf:t}){let{trail:n=[],steps:o=[],awaits:s}=e,r={nameOf:t,steps:o},a=(d,m)=>[d.id===e.original_id?If:E(d.pushed_at),l`<${Mg} key=${d.id} job=${e} of=${d} before=${m} />`],i=[...ll(e.trail_omitted,
"earlier job"),...n.flatMap((d,m)=>[a(d,n[m-1]),...Cg(d,r)]),a(e,n.at(-1)),...Tg(e,r)],c=o.filter(({kind:d,name:m})=>d!==s?.kind||m!==s.name),f=Mu(c,i.map(([d])=>d));return l`<ol class="timeline">
		${f.flatMap((d,m)=>[d[0]&&l`<${af} key="${d[0].kind} ${d[0].name}" steps=${d} />`,i[m]?.[1]])}
	</ol>`}function ll(e,t){return e>0?[[If,l`<${Vt} title="${H(e,t)}, not kept" />`]]:[]}function Tg(e,t){let{history:n,state:o,ended_at:s}=e,r=o==="failed",a=[];for(let[i,c]of Gr(e).entries()){let f=Qr(
n,i),d=f?void 0:n[i-1]?.ended_at??e.pushed_at,m=i===n.length-1;a.push(...ll(f,"earlier attempt"),[E(c.ended_at),l`
			<${Bf} key="${e.id} ${i}" ...${t} open=${m} after=${d} attempt=${c}
				saidAbove=${m&&r&&c.reason===e.reason} />
		`])}return r&&s&&a.push([E(s),l`<${Vt} title="The job failed" at=${s} tone="bad" />`]),[...a,[xg,l`<${Og} job=${e} nameOf=${t.nameOf} />`]]}function Og({job:e,nameOf:t}){let{state:n,awaits:o}=e;if(o){
let s=e.steps?.find(({kind:a,name:i})=>a===o.kind&&i===o.name)?.started_at,r=l`<span class="muted"><${lr} awaits=${o} /></span>`;return l`<${Vt} title=${r} at=${s} tone="accent">
			<p class="muted"><${Da} job=${e} /></p>
			${e.children&&l`<${Ia} name=${o.name} counts=${e.children} />`}
		<//>`}return n==="ready"?l`<${Vt} title="Waits for ${gs(e.waits_for)}" tone="accent" />`:n==="delayed"?l`<${Vt} title="Due" at=${e.due_at} tone="accent" />`:hs(e.worker)?l`<${Vt} title="A remote worker is about to start it" tone="accent" />`:
n==="reserved"&&l`
		<${Vt} title="Attempt ${e.attempts} is running" at=${e.reserved_at} tone="accent">
			<p class="muted">
				for ${rt(e.reserved_at??e.pushed_at)}, in ${Wf(e.worker,e.reserved_by,t)}
			</p>
			${e.lease_ends_at&&l`<p class="muted">
				Its lease ends <${fe} at=${e.lease_ends_at} />. A remote worker’s stack is unavailable.
			</p>`}
		<//>
	`}function Wf(e,t,n){let o=No(e);return o?l`the remote worker <bdi>${o}</bdi>`:`${e} on ${n(t)}`}function Mg({job:e,of:{id:t,pushed_at:n},before:o}){let s=l`as job <code>${t}</code> `;if(t===e.original_id)
return l`<${Vt} title="Pushed" at=${n}>
			<p class="muted">${t!==e.id&&s}<${Kr} origin=${e.origin} /></p>
		<//>`;let r=!o||o.outcome==="failed"?"Retried":"Run again";return l`<${Vt} title=${o?.corrected?`${r} with a corrected payload`:r} at=${n} tone="accent">
		<p class="muted">${s}</p>
	<//>`}function Cg(e,t){let{history:n,reason:o}=e,s=n.at(-1)?.reason.startsWith(o),r=[];for(let[a,i]of n.entries()){let c=Qr(n,a);r.push(...ll(c,"attempt"),[E(i.ended_at),l`
			<${Bf} key="${e.id} ${a}" ...${t} open=${!1} attempt=${i}
				after=${c?void 0:n[a-1]?.ended_at??e.pushed_at} />
		`])}return r.push(...ll(Qr(n,n.length,e.attempts),"attempt")),e.outcome==="failed"&&r.push([E(e.ended_at),l`<${Vt} title="The job failed" at=${e.ended_at} tone="bad">
			${!s&&l`<${Nn} text=${o} />`}
		<//>`]),r}function Bf({attempt:e,after:t,open:n,saidAbove:o,nameOf:s,steps:r}){let a=je(()=>ms(e),[e.ended_at,e.reason,e.output]),[i,c]=ps(a),f=re(E(a.ended_at)-E(a.started_at)),d=a.outcome==="postp\
oned"&&", and spent no attempt",m=d?zu(a,r):`Attempt ${a.attempt} ${i}`,$=t&&!r.some(h=>h.started_at)?E(a.started_at)-E(t):0;return l`<${Vt} title=${m} at=${r.length?a.ended_at:a.started_at} tone=${c}>
		<p class="muted">
			${$>=1&&`began ${Ne($)} later, `}ran ${f} in ${Wf(a.worker,a.node,s)}${d}
		</p>
		${!d&&a.outcome!=="acked"&&l`<${Pg} attempt=${a} steps=${r} />`}
		${!o&&l`<${Nn} text=${a.reason} line=${a.own_line} open=${n} />`}
		<${$s} text=${a.output} open=${n} />
		${n&&!d&&!e.output&&l`<${Ka} />`}
	<//>`}function Pg({attempt:e,steps:t}){if(e.failed_step)return l`<p>The step <${Rt} name=${e.failed_step} /> has thrown.</p>`;let n=Vu(e,t);return n&&l`<p class="muted">The last finished step was <${Rt} name=${n.
name} />.</p>`}function uo(e){let[t,n]=B(!1),o=j(e?ae("jobs/reasons",e):"",t?300:Te);return It(()=>n(o.data?.complete===!1&&!o.problem),[o.data,o.problem]),o}function fo({polled:e,filter:t,most:n=6}){let[o,s]=B(!1),
{reasons:r=[],complete:a=!0,other:i=0}=e.data??{},c=[{title:"Reason",cell:({key:d,label:m})=>l`<a class="row two-lines whole" title=${Pn(m)}
					href=${A("jobs",{state:"failed",...t,reason:d})}>
				${is(m)||"No reason was given"}
			</a>`},{title:"Latest",style:"number w8 medium muted",cell:d=>l`<${fe} at=${d.newest_at} />`},{title:"Jobs",style:"number w6",cell:d=>l`<b class="bad">${M(d.count)}</b>`}],f=r.length>n&&l`<button class="link" onClick=${()=>s(
!o)}>
		${o?"Show fewer":`Show all ${H(r.length,"reason")}`}
	</button>`;return l`<${L} title="Failures by reason" aside=${a?f:"Still counting\u2026"}>
		${!e.data&&l`<${ne} of=${e} />`}
		${e.data&&r.length===0&&a&&l`<${oe} title="No failed jobs">
			A job that has used up its attempts is kept here, until you retry or delete it.
		<//>`}
		${r.length>0&&l`
			<${ye} label="Failures by reason" columns=${c} rows=${o?r:r.slice(0,n)}
				id=${d=>d.key} />
		`}
		${i>0&&l`<footer>And ${H(i,"job")} with rarer reasons.</footer>`}
	<//>`}var Eg=["reasons","messages","names","queues"],Rg=1e3,Ng=5,Hf=()=>({reasons:new Map,messages:new Map,names:new Map,queues:new Map});function jf(e,t){for(let n of Eg){let o=e[n];for(let{text:s,count:r}of t[n])
(o.has(s)||o.size<Rg)&&o.set(s,(o.get(s)??0)+r)}}function zf({messages:e,reasons:t}){let[n=""]=(e.size===1?e:t).keys();return Pn(n)}function Vf({contents:e,total:t,ofGroup:n}){let o=a=>Pn(a)||"No reas\
on was given",[s,r]=n?["Messages",e.messages]:["Reasons",e.reasons];return l`<div class="contents" tabindex="0" role="group" aria-label="What these jobs are">
		<${Ya} title="Queues" shares=${e.queues} total=${t} show=${String} />
		<${Ya} title="Job classes" shares=${e.names} total=${t}
			show=${a=>a||"No class"} />
		<${Ya} title=${s} shares=${r} total=${t} show=${o} />
	</div>`}function Ya({title:e,shares:t,total:n,show:o}){if(t.size===0)return null;let s=[...t].sort((a,i)=>i[1]-a[1]).slice(0,Ng),r=s.reduce((a,[,i])=>a-i,n);return l`<h3>${e}</h3>
		<ul>
			${s.map(([a,i])=>l`<li><b>${M(i)}</b> <bdi>${o(a)}</bdi></li>`)}
			${r>0&&l`<li class="muted"><b>${M(r)}</b> <span>more</span></li>`}
		</ul>`}function al(e){return e?{failed:"Failed",completed:"Ended"}[e]??"Pushed":"Ended or pushed"}var Uf=e=>/^\d{4}-\d\d-\d\dT[\d:.]+(?:Z|[+-]\d\d:\d\d)$/.test(e)&&!isNaN(E(e));function Jf(e){return e.trim().
toLowerCase()==="reload"?"PHP's last reload":e.trim().toLowerCase()==="previous-reload"?"PHP's reload before the last":Uf(e)?Se(E(e)):/^\d{4}[-/]/.test(e)?/(?:Z|UTC|GMT|:\d\d\s*[+-][\d:]+)$/i.test(e)?
e:`${e} UTC`:/^[\d.]+$/.test(e)?`${e} s ago`:`${e} ago`}var Ag=[["","Any time"],["reload","Since PHP reloaded"],["1h","1 hour"],["24h","24 hours"]];function Gf({filter:e,reloadedAt:t,hasRemote:n}){let{
since:o="",before:s,state:r}=e,a=`This node last reloaded or started on ${Se(E(t))}`,i=Ag.filter(([f])=>f!=="reload"||!n),c=()=>Hn(f=>l`<${Lg} filter=${e} close=${f} />`);return l`<div class="period">
		<div class="choice" role="group" aria-label="${al(r)} when">
			${i.map(([f,d])=>l`<a href=${_e({since:f,before:""})}
				title=${f==="reload"?a:void 0} aria-current=${f===o&&!s}>${d}</a>`)}
		</div>
		<button class="link" onClick=${c}>Other times…</button>
		${o==="reload"&&l`<a href=${_e({since:"previous-reload"})}>Since the reload before</a>`}
	</div>`}function Za(e=""){if(!Uf(e))return"";let t=new Date(e);return new Date(t.getTime()-t.getTimezoneOffset()*6e4).toISOString().slice(0,16)}function Lg({filter:e,close:t}){function n(s){s.preventDefault();
let r=new FormData(s.target),a=i=>r.get(i)?new Date(String(r.get(i))).toISOString():"";t(),lo(_e({since:a("since"),before:a("before")}))}let o=Za(new Date().toISOString());return l`<form onSubmit=${n}>
		<h2 id="question">${al(e.state)} when?</h2>
		<${Un} label="Since">
			<input type="datetime-local" name="since" max=${o} defaultValue=${Za(e.since)} />
		<//>
		<${Un} label="Before">
			<input type="datetime-local" name="before" max=${o} defaultValue=${Za(e.before)} />
		<//>
		<p>Times are in ${Intl.DateTimeFormat().resolvedOptions().timeZone}. An empty field sets no limit.</p>
		<div class="actions">
			<button type="button" onClick=${t}>Cancel</button>
			<button class="primary">Show jobs</button>
		</div>
	</form>`}var Qf={state:"State",queue:"Queue",q:"Search",id:"Id",name:"Class",name_contains:"Class contains",unnamed:"Class",tag:"Tag",group:"Group",text:"Payload contains",error:"Error contains",reason:"Reason",
dead_letter:"Failure notices",awaits_signal:"Waits for a signal",since:"since",before:"before"},Kf={...Object.fromEntries(Object.keys(Qf).map(e=>[e,null])),state:Object.keys(xt),unnamed:["1","true"],dead_letter:[
"1"],awaits_signal:["0"]};function Yf(e){return e.id?e:{dead_letter:"0",...e}}function il(e,t){return Object.entries(Qf).filter(([n])=>e[n]).map(([n,o])=>{let s=e[n];if(n==="since"||n==="before")return{
key:n,label:`${al(e.state)} ${o}`,value:Jf(s)};if(n==="dead_letter"||n==="awaits_signal")return{key:n,label:o,value:s==="0"?"left out":"only these"};let r=xt[s];return{key:n,label:o,value:{state:r,unnamed:"\
none",reason:t||`group ${s}`}[n]??s}})}function Xa(e){let t=["state","queue","name","name_contains","unnamed","reason","dead_letter","since","before"];return Object.keys(e).every(n=>t.includes(n))}var ul={path:"jobs/retry",verb:"Retry",doing:"Retrying",done:"Retried",effect:"Each becomes a new job in its queue. One with steps goes on from its failed step, or failed children.",skips:", had a uni\
que key that is taken, or had a parent that has gone on"},Fg={...ul,effect:"Each becomes a new job in its queue. One with steps repeats them all, and pushes their jobs again.",options:{from_start:"tru\
e"}},fl={path:"jobs/run",verb:"Run",doing:"Making ready",done:"Made ready",effect:"Their delay, back-off or sleep ends now. A wait for a signal or for children goes on.",skips:", or waited for a signa\
l or for children",options:{time_out_waits:"false"}},qg={...fl,effect:"Their delay, back-off or sleep ends now. Each wait for a signal times out, and its job then refuses the signal. A wait for childr\
en goes on.",danger:!0,skips:", or waited for children",options:{time_out_waits:"true"}},cl={path:"jobs/delete",verb:"Delete",doing:"Deleting",done:"Deleted",effect:"This cannot be undone. Their unfin\
ished children are cancelled.",danger:!0},Dg={...cl,effect:"This cannot be undone. Their unfinished children go on."},Ig={...cl,verb:"Stop",doing:"Stopping",done:"Stopped",effect:`They are interrupted\
, and not tried again. Their unfinished children are cancelled. ${Gu}`},Wg=new Map([["failed",[ul,Dg]],["delayed",[fl,cl]],["ready",[cl]],["reserved",[Ig]]]),Bg=new Map([[ul,{label:"Retry jobs with st\
eps from the start",deed:Fg}],[fl,{label:"Also time out the waits for a signal",deed:qg}]]);function Zf({filter:e,reason:t}){return Xe()?Wg.get(e.state)?.map(n=>{let o=()=>Hn(s=>l`
			<${jg} deed=${n} filter=${e} reason=${t} close=${s} />
		`);return l`<button key=${n.verb} class=${n===ul?"primary":""} onClick=${o}>
			${n===fl?"Run all now\u2026":`${n.verb} all\u2026`}
		</button>`}):null}function Hg(e){let t={matched:0,until:"",contents:Hf(),share:0,done:0,skipped:0},[n,o]=B({phase:"counting",filter:e,...t}),s=pe(!1),r=e.q?{wide:"true"}:void 0;async function a(){let f=[
"queue","state","dead_letter","awaits_signal"],d=Object.keys(e).every($=>f.includes($))?"":1,m=n;try{for(let $="",h=0;$!==null&&!s.current;){let _=await Cn(ae("jobs/count",{...m.filter,...r,contents:d,
cursor:$}));[$,h]=[_.next_cursor,h+_.scanned],_.contents&&jf(m.contents,_.contents);let{since:x,before:v}=_;m={...m,filter:{...m.filter,...x&&{since:x},...v&&{before:v}},matched:m.matched+_.count,until:m.
until||(_.until??""),share:h/(_.total||1)},o({...m,phase:$===null?"asking":"counting"})}}catch($){o({...m,phase:"asking",matched:0,problem:ot($)})}}async function i(f){let d={...n,phase:"acting"},m="";
try{for(;m!==null&&!s.current;){o(d);let $={...d.filter,...r,...f.options,until:d.until,...m&&{cursor:m}},h=await we("POST",f.path,$);m=h.next_cursor,d={...d,done:d.done+h.count,skipped:d.skipped+(h.skipped??
0)}}}catch($){let h=ot($);d={...d,done:d.done+h.count,problem:h}}o({...d,phase:"ended",stopped:m!==null}),ro()}let c=()=>{s.current=!0};return xe(()=>(a(),c),[]),{progress:n,act:i,halt:c}}function jg({
deed:e,filter:t,reason:n,close:o}){let[s,r]=B(e),a=Bg.get(e),i=a&&l`<label class="option">
		<input type="checkbox" checked=${s!==e}
			onChange=${()=>r(s===e?a.deed:e)} />
		<span>${a.label}</span>
	</label>`;return l`<${zg} deed=${s} filter=${t} reason=${n} option=${i} close=${o} />`}function zg({deed:e,filter:t,reason:n,option:o,close:s}){let{progress:r,act:a,halt:i}=Hg(t),{phase:c,matched:f,done:d,
skipped:m,stopped:$,problem:h}=r,_=H(f,"job"),x=c==="asking"&&f>0,v={...r.filter,queue:t.queue??"all queues"},O=il(v,zf(r.contents)||n),k=pe(null);xe(()=>{(c==="counting"||c==="acting")&&k.current?.focus()},
[c]);let P={counting:"Counting\u2026",asking:f?`${e.verb} ${_}?`:h?"The jobs could not be counted":"No job matches",acting:`${e.doing} ${_}\u2026`,ended:`${e.done} ${H(d,"job")}`}[c],S=m?e.skips??"":"",
V=d<f?`The other ${H(f-d,"job")} had changed meanwhile${S}.`:"",F={counting:`${_} so far.`,asking:f?`${e.effect} Jobs that arrive from now on are left alone.`:"",acting:`${H(d,"job")} so far. It goes \
on while this stays open.`,ended:$?`It ended before all ${_} were done.`:V}[c];return l`<h2 id="question" aria-live="polite">${P}</h2>
		<${Zt} rows=${O.map(({label:le,value:Y})=>[le,l`<bdi>${Y}</bdi>`])} />
		${x&&r.contents.queues.size>0&&l`
			<${Vf} contents=${r.contents} total=${f} ofGroup=${!!t.reason} />
		`}
		<p>${F}</p>
		${x&&o}
		${c==="counting"&&l`<progress aria-label="Counted" value=${r.share}></progress>`}
		${c==="acting"&&l`<progress aria-label=${e.done} value=${(d+m)/f}></progress>`}
		${h&&l`<${Q} tone="bad">${Oe(h.message)}<//>`}
		<div class="actions">
			<button ref=${k} onClick=${c==="acting"?i:s}>
				${c==="acting"?"Stop here":x||c==="counting"?"Cancel":"Close"}
			</button>
			${x&&l`<button class=${e.danger?"danger":"primary"} onClick=${()=>a(e)}>
				${e.verb} ${_}
			</button>`}
		</div>`}var Xf=6,ei=100;function ed({queue:{queue:e,groups:t,limits:n}}){let[o,s]=B(!1),r=ae(ie("queues",e,"groups"),{limit:o?ei:Xf}),a=j(t>0?r:"",Te),{groups:i=[],total:c=0}=a.data??{},f=pe(!1);if(f.current||=
t>0||!!n.group_concurrency||!!n.group_rate,!f.current)return null;let d=c>Xf&&l`<span>${H(c,"group")}</span>
		<button class="link" onClick=${()=>s(!o)}>
			${o?"Show fewer":c>ei?`Show ${M(ei)}`:"Show all"}
		</button>`;return l`<${L} title="Largest groups" aside=${d}>
		${t>0&&!a.data?l`<${ne} of=${a} />`:i.length===0&&l`<${oe} title="No groups now">A group shows while it has jobs to run.<//>`}
		${i.length>0&&l`<${Vg} queue=${e} groups=${i} />`}
	<//>`}function Vg({queue:e,groups:t}){let n=[{title:"Group",cell:({group:o,held_until:s,waits_for:r})=>l`<div class="with-badge">
					<a class="row" href=${A("jobs",{queue:e,group:o})} title=${o}><bdi>${o}</bdi></a>
				</div>
				<p class=${s?"warn":"muted"}>
					${s?`Held for ${Ne(E(s)-st())}`:el(r)}
				</p>`},{title:"Ready",style:"number w6",cell:({group:o,pending:s})=>l`<${jn} n=${s} label="ready in ${o}"
				href=${A("jobs",{queue:e,group:o,state:"ready"})} />`},{title:xt.reserved,style:"number w6 small",cell:({group:o,reserved:s})=>l`<${jn} n=${s} label="running in ${o}"
				href=${A("jobs",{queue:e,group:o,state:"reserved"})} />`},Xe()&&{title:"Actions",style:"buttons w7",cell:o=>l`<${ti} queue=${e} group=${o.group} held=${!!o.held_until} style="small" />`}];return l`<${ye} label="Largest groups" columns=${n} rows=${t}
		id=${o=>o.group} />`}function ti({queue:e,group:t,held:n,style:o}){let s=async()=>(await we("POST",ie("queues",e,"resume"),{group:t}),{text:`Resumed the group ${t}.`});return n?l`<${tt} verb="Resume" of="the group ${t}" act=${s} style=${o} />`:
l`<${co} label="Hold…" of="the group ${t}" style=${o} verb="Hold" act=${async a=>(await we("POST",ie("queues",e,"pause"),{group:t,for:Number(a.for)}),`The group ${t} is held for ${Ne(Number(a.for))}\
.`)}
			title=${l`Hold the group <bdi>${t}</bdi>`}>
		<p>What runs now will finish. Its other jobs wait, and spend no attempt. The rest of ${e} goes on.</p>
		<${ir} />
	<//>`}function ni(e){let{data:t,problem:n}=j(ae("forecasts",{queue:e}),Te);return o=>o.pending>0&&!n?t?.forecasts.find(s=>s.queue===o.queue):void 0}function Ug(e){let t=e<60?5:e<3600?60:600;return Ne(Math.max(
Math.round(e/t),1)*t).replaceAll(" ","\xA0")}function oi({outlook:e,clears_in:t,per_minute:n}){switch(e){case"clears":return`clears in about ${Ug(t??0)}`;case"grows":return`grows by ${et(n)} a minute`;case"\
steady":return"hardly changes";case"unserved":return"stays without a worker";case"unknown":return"has no forecast yet";default:return`stays while ${e}`}}var Jg="uplot",Gg="u-hz",Qg="u-vt",Kg="u-title",Yg="u-wrap",Zg="u-under",Xg="u-over",eb="u-axis",Io="u-off",tb="u-select",nb="u-cursor-x",ob="u-cursor-y",sb="u-cursor-pt",rb="u-legend",lb="u-live",ab="\
u-inline",ib="u-series",cb="u-marker",td="u-label",ub="u-value",ur="width",fr="height";var nd="bottom",_s="left",si="right",yi="#000",od=yi+"0",ri="mousemove",sd="mousedown",li="mouseup",rd="mouseenter",ld="mouseleave",ad="dblclick",fb="resize",db="scroll",id="change",$l="dppxchange",vi="\
--",Ts=typeof window<"u",fi=Ts?document:null,ys=Ts?window:null,pb=Ts?navigator:null,Ae,dl;function di(){let e=devicePixelRatio;Ae!=e&&(Ae=e,dl&&mi(id,dl,di),dl=matchMedia(`(min-resolution: ${Ae-.001}d\
ppx) and (max-resolution: ${Ae+.001}dppx)`),Wo(id,dl,di),ys.dispatchEvent(new CustomEvent($l)))}function en(e,t){if(t!=null){let n=e.classList;!n.contains(t)&&n.add(t)}}function pi(e,t){let n=e.classList;
n.contains(t)&&n.remove(t)}function Qe(e,t,n){e.style[t]=n+"px"}function _n(e,t,n,o){let s=fi.createElement(e);return t!=null&&en(s,t),n?.insertBefore(s,o),s}function fn(e,t){return _n("div",e,t)}var cd=new WeakMap;
function An(e,t,n,o,s){let r="translate("+t+"px,"+n+"px)",a=cd.get(e);r!=a&&(e.style.transform=r,cd.set(e,r),t<0||n<0||t>o||n>s?en(e,Io):pi(e,Io))}var ud=new WeakMap;function fd(e,t,n){let o=t+n,s=ud.
get(e);o!=s&&(ud.set(e,o),e.style.background=t,e.style.borderColor=n)}var dd=new WeakMap;function pd(e,t,n,o){let s=t+""+n,r=dd.get(e);s!=r&&(dd.set(e,s),e.style.height=n+"px",e.style.width=t+"px",e.style.
marginLeft=o?-t/2+"px":0,e.style.marginTop=o?-n/2+"px":0)}var ki={passive:!0},mb={...ki,capture:!0};function Wo(e,t,n,o){t.addEventListener(e,n,o?mb:ki)}function mi(e,t,n,o){t.removeEventListener(e,n,
ki)}Ts&&di();function wn(e,t,n,o){let s;n=n||0,o=o||t.length-1;let r=o<=2147483647;for(;o-n>1;)s=r?n+o>>1:tn((n+o)/2),t[s]<e?n=s:o=s;return e-t[n]<=t[o]-e?n:o}function Bd(e){return(n,o,s)=>{let r=-1,a=-1;
for(let i=o;i<=s;i++)if(e(n[i])){r=i;break}for(let i=s;i>=o;i--)if(e(n[i])){a=i;break}return[r,a]}}var Hd=e=>e!=null,jd=e=>e!=null&&e>0,_l=Bd(Hd),hb=Bd(jd);function $b(e,t,n,o=0,s=!1){let r=s?hb:_l,a=s?
jd:Hd;[t,n]=r(e,t,n);let i=e[t],c=e[t];if(t>-1)if(o==1)i=e[t],c=e[n];else if(o==-1)i=e[n],c=e[t];else for(let f=t;f<=n;f++){let d=e[f];a(d)&&(d<i?i=d:d>c&&(c=d))}return[i??We,c??-We]}function wl(e,t,n,o){
let s=$d(e),r=$d(t);e==t&&(s==-1?(e*=n,t/=n):(e/=n,t*=n));let a=n==10?Jn:zd,i=s==1?tn:dn,c=r==1?dn:tn,f=i(a($t(e))),d=c(a($t(t))),m=vs(n,f),$=vs(n,d);return n==10&&(f<0&&(m=Be(m,-f)),d<0&&($=Be($,-d))),
o||n==2?(e=m*s,t=$*r):(e=Gd(e,m),t=yl(t,$)),[e,t]}function xi(e,t,n,o){let s=wl(e,t,n,o);return e==0&&(s[0]=0),t==0&&(s[1]=0),s}var Si=.1,md={mode:3,pad:Si},pr={pad:0,soft:null,mode:0},gb={min:pr,max:pr};
function gl(e,t,n,o){return vl(n)?hd(e,t,n):(pr.pad=n,pr.soft=o?0:null,pr.mode=o?3:0,hd(e,t,gb))}function Ee(e,t){return e??t}function bb(e,t,n){for(t=Ee(t,0),n=Ee(n,e.length-1);t<=n;){if(e[t]!=null)return!0;
t++}return!1}function hd(e,t,n){let o=n.min,s=n.max,r=Ee(o.pad,0),a=Ee(s.pad,0),i=Ee(o.hard,-We),c=Ee(s.hard,We),f=Ee(o.soft,We),d=Ee(s.soft,-We),m=Ee(o.mode,0),$=Ee(s.mode,0),h=t-e,_=Jn(h),x=Wt($t(e),
$t(t)),v=Jn(x),O=$t(v-_);(h<1e-24||O>10)&&(h=0,(e==0||t==0)&&(h=1e-24,m==2&&f!=We&&(r=0),$==2&&d!=-We&&(a=0)));let k=h||x||1e3,P=Jn(k),S=vs(10,tn(P)),V=k*(h==0?e==0?.1:1:r),F=Be(Gd(e-V,S/10),24),le=e>=
f&&(m==1||m==3&&F<=f||m==2&&F>=f)?f:We,Y=Wt(i,F<le&&e>=le?le:yn(le,F)),me=k*(h==0?t==0?.1:1:a),Z=Be(yl(t+me,S/10),24),N=t<=d&&($==1||$==3&&Z>=d||$==2&&Z<=d)?d:-We,X=yn(c,Z>N&&t<=N?N:Wt(N,Z));return Y==
X&&Y==0&&(X=100),[Y,X]}var _b=new Intl.NumberFormat(Ts?pb.language:"en-US"),Ti=e=>_b.format(e),nn=Math,hl=nn.PI,$t=nn.abs,tn=nn.floor,ht=nn.round,dn=nn.ceil,yn=nn.min,Wt=nn.max,vs=nn.pow,$d=nn.sign,Jn=nn.
log10,zd=nn.log2,wb=(e,t=1)=>nn.sinh(e)*t,ai=(e,t=1)=>nn.asinh(e/t),We=1/0;function gd(e){return(Jn((e^e>>31)-(e>>31))|0)+1}function hi(e,t,n){return yn(Wt(e,t),n)}function Vd(e){return typeof e=="fun\
ction"}function ve(e){return Vd(e)?e:()=>e}var yb=()=>{},Ud=e=>e,Jd=(e,t)=>t,vb=e=>null,bd=e=>!0,_d=(e,t)=>e==t,kb=/\.\d*?(?=9{6,}|0{6,})/gm,Bo=e=>{if(Kd(e)||mo.has(e))return e;let t=`${e}`,n=t.match(
kb);if(n==null)return e;let o=n[0].length-1;if(t.indexOf("e-")!=-1){let[s,r]=t.split("e");return+`${Bo(s)}e${r}`}return Be(e,o)};function qo(e,t){return Bo(Be(Bo(e/t))*t)}function yl(e,t){return Bo(dn(
Bo(e/t))*t)}function Gd(e,t){return Bo(tn(Bo(e/t))*t)}function Be(e,t=0){if(Kd(e))return e;let n=10**t,o=e*n*(1+Number.EPSILON);return ht(o)/n}var mo=new Map;function Qd(e){return((""+e).split(".")[1]||
"").length}function hr(e,t,n,o){let s=[],r=o.map(Qd);for(let a=t;a<n;a++){let i=$t(a),c=Be(vs(e,a),i);for(let f=0;f<o.length;f++){let d=e==10?+`${o[f]}e${a}`:o[f]*c,m=(a>=0?0:i)+(a>=r[f]?0:r[f]),$=e==
10?d:Be(d,m);s.push($),mo.set($,m)}}return s}var mr={},Oi=[],ks=[null,null],po=Array.isArray,Kd=Number.isInteger,xb=e=>e===void 0;function wd(e){return typeof e=="string"}function vl(e){let t=!1;if(e!=
null){let n=e.constructor;t=n==null||n==Object}return t}function Sb(e){return e!=null&&typeof e=="object"}var Tb=Object.getPrototypeOf(Uint8Array),Yd="__proto__";function xs(e,t=vl){let n;if(po(e)){let o=e.
find(s=>s!=null);if(po(o)||t(o)){n=Array(e.length);for(let s=0;s<e.length;s++)n[s]=xs(e[s],t)}else n=e.slice()}else if(e instanceof Tb)n=e.slice();else if(t(e)){n={};for(let o in e)o!=Yd&&(n[o]=xs(e[o],
t))}else n=e;return n}function dt(e){let t=arguments;for(let n=1;n<t.length;n++){let o=t[n];for(let s in o)s!=Yd&&(vl(e[s])?dt(e[s],xs(o[s])):e[s]=xs(o[s]))}return e}var Ob=0,Mb=1,Cb=2;function Pb(e,t,n){
for(let o=0,s,r=-1;o<t.length;o++){let a=t[o];if(a>r){for(s=a-1;s>=0&&e[s]==null;)e[s--]=null;for(s=a+1;s<n&&e[s]==null;)e[r=s++]=null}}}function Eb(e,t){if(Ab(e)){let a=e[0].slice();for(let i=1;i<e.length;i++)
a.push(...e[i].slice(1));return Lb(a[0])||(a=Nb(a)),a}let n=new Set;for(let a=0;a<e.length;a++){let c=e[a][0],f=c.length;for(let d=0;d<f;d++)n.add(c[d])}let o=[Array.from(n).sort((a,i)=>a-i)],s=o[0].length,
r=new Map;for(let a=0;a<s;a++)r.set(o[0][a],a);for(let a=0;a<e.length;a++){let i=e[a],c=i[0];for(let f=1;f<i.length;f++){let d=i[f],m=Array(s).fill(void 0),$=t?t[a][f]:Mb,h=[];for(let _=0;_<d.length;_++){
let x=d[_],v=r.get(c[_]);x===null?$!=Ob&&(m[v]=x,$==Cb&&h.push(v)):m[v]=x}Pb(m,h,s),o.push(m)}}return o}var Rb=typeof queueMicrotask>"u"?e=>Promise.resolve().then(e):queueMicrotask;function Nb(e){let t=e[0],
n=t.length,o=Array(n);for(let r=0;r<o.length;r++)o[r]=r;o.sort((r,a)=>t[r]-t[a]);let s=[];for(let r=0;r<e.length;r++){let a=e[r],i=Array(n);for(let c=0;c<n;c++)i[c]=a[o[c]];s.push(i)}return s}function Ab(e){
let t=e[0][0],n=t.length;for(let o=1;o<e.length;o++){let s=e[o][0];if(s.length!=n)return!1;if(s!=t){for(let r=0;r<n;r++)if(s[r]!=t[r])return!1}}return!0}function Lb(e,t=100){let n=e.length;if(n<=1)return!0;
let o=0,s=n-1;for(;o<=s&&e[o]==null;)o++;for(;s>=o&&e[s]==null;)s--;if(s<=o)return!0;let r=Wt(1,tn((s-o+1)/t));for(let a=e[o],i=o+r;i<=s;i+=r){let c=e[i];if(c!=null){if(c<=a)return!1;a=c}}return!0}var Zd=[
"January","February","March","April","May","June","July","August","September","October","November","December"],Xd=["Sunday","Monday","Tuesday","Wednesday","Thursday","Friday","Saturday"];function ep(e){
return e.slice(0,3)}var Fb=Xd.map(ep),qb=Zd.map(ep),Db={MMMM:Zd,MMM:qb,WWWW:Xd,WWW:Fb};function cr(e){return(e<10?"0":"")+e}function Ib(e){return(e<10?"00":e<100?"0":"")+e}var Wb={YYYY:e=>e.getFullYear(),
YY:e=>(e.getFullYear()+"").slice(2),MMMM:(e,t)=>t.MMMM[e.getMonth()],MMM:(e,t)=>t.MMM[e.getMonth()],MM:e=>cr(e.getMonth()+1),M:e=>e.getMonth()+1,DD:e=>cr(e.getDate()),D:e=>e.getDate(),WWWW:(e,t)=>t.WWWW[e.
getDay()],WWW:(e,t)=>t.WWW[e.getDay()],HH:e=>cr(e.getHours()),H:e=>e.getHours(),h:e=>{let t=e.getHours();return t==0?12:t>12?t-12:t},AA:e=>e.getHours()>=12?"PM":"AM",aa:e=>e.getHours()>=12?"pm":"am",a:e=>e.
getHours()>=12?"p":"a",mm:e=>cr(e.getMinutes()),m:e=>e.getMinutes(),ss:e=>cr(e.getSeconds()),s:e=>e.getSeconds(),fff:e=>Ib(e.getMilliseconds())};function Mi(e,t){t=t||Db;let n=[],o=/\{([a-z]+)\}|[^{]+/gi,
s;for(;s=o.exec(e);)n.push(s[0][0]=="{"?Wb[s[1]]:s[0]);return r=>{let a="";for(let i=0;i<n.length;i++)a+=typeof n[i]=="string"?n[i]:n[i](r,t);return a}}var Bb=new Intl.DateTimeFormat().resolvedOptions().
timeZone;function Hb(e,t){let n;return t=="UTC"||t=="Etc/UTC"?n=new Date(+e+e.getTimezoneOffset()*6e4):t==Bb?n=e:(n=new Date(e.toLocaleString("en-US",{timeZone:t})),n.setMilliseconds(e.getMilliseconds())),
n}var tp=e=>e%1==0,bl=[1,2,2.5,5],jb=hr(10,-32,0,bl),np=hr(10,0,32,bl),zb=np.filter(tp),Do=jb.concat(np),Ci=`
`,op="{YYYY}",yd=Ci+op,sp="{M}/{D}",dr=Ci+sp,pl=dr+"/{YY}",rp="{aa}",Vb="{h}:{mm}",ws=Vb+rp,vd=Ci+ws,kd=":{ss}",Fe=null;function lp(e){let t=e*1e3,n=t*60,o=n*60,s=o*24,r=s*30,a=s*365,c=(e==1?hr(10,0,3,
bl).filter(tp):hr(10,-3,0,bl)).concat([t,t*5,t*10,t*15,t*30,n,n*5,n*10,n*15,n*30,o,o*2,o*3,o*4,o*6,o*8,o*12,s,s*2,s*3,s*4,s*5,s*6,s*7,s*8,s*9,s*10,s*15,r,r*2,r*3,r*4,r*6,a,a*2,a*5,a*10,a*25,a*50,a*100]),
f=[[a,op,Fe,Fe,Fe,Fe,Fe,Fe,1],[s*28,"{MMM}",yd,Fe,Fe,Fe,Fe,Fe,1],[s,sp,yd,Fe,Fe,Fe,Fe,Fe,1],[o,"{h}"+rp,pl,Fe,dr,Fe,Fe,Fe,1],[n,ws,pl,Fe,dr,Fe,Fe,Fe,1],[t,kd,pl+" "+ws,Fe,dr+" "+ws,Fe,vd,Fe,1],[e,kd+"\
.{fff}",pl+" "+ws,Fe,dr+" "+ws,Fe,vd,Fe,1]];function d(m){return($,h,_,x,v,O)=>{let k=[],P=v>=a,S=v>=r&&v<a,V=m(_),F=Be(V*e,3),le=ii(V.getFullYear(),P?0:V.getMonth(),S||P?1:V.getDate()),Y=Be(le*e,3);if(S||
P){let me=S?v/r:0,Z=P?v/a:0,N=F==Y?F:Be(ii(le.getFullYear()+Z,le.getMonth()+me,1)*e,3),X=new Date(ht(N/e)),D=X.getFullYear(),te=X.getMonth();for(let K=0;N<=x;K++){let ke=ii(D+Z*K,te+me*K,1),G=ke-m(Be(
ke*e,3));N=Be((+ke+G)*e,3),N<=x&&k.push(N)}}else{let me=v>=s?s:v,Z=tn(_)-tn(F),N=Y+Z+yl(F-Y,me);k.push(N);let X=m(N),D=X.getHours()+X.getMinutes()/n+X.getSeconds()/o,te=v/o,K=$.axes[h]._space,ke=O/K;for(;N=
Be(N+v,e==1?0:3),!(N>x);)if(te>1){let G=tn(Be(D+te,6))%24,Me=m(N).getHours()-G;Me>1&&(Me=-1),N-=Me*o,D=(D+te)%24;let qe=k[k.length-1];Be((N-qe)/v,3)*ke>=.7&&k.push(N)}else k.push(N)}return k}}return[c,
f,d]}var[Ub,Jb,Gb]=lp(1),[Qb,Kb,Yb]=lp(.001);hr(2,-53,53,[1]);function xd(e,t){return e.map(n=>n.map((o,s)=>s==0||s==8||o==null?o:t(s==1||n[8]==0?o:n[1]+o)))}function Sd(e,t){return(n,o,s,r,a)=>{let i=t.
find(_=>a>=_[0])||t[t.length-1],c,f,d,m,$,h;return o.map(_=>{let x=e(_),v=x.getFullYear(),O=x.getMonth(),k=x.getDate(),P=x.getHours(),S=x.getMinutes(),V=x.getSeconds(),F=v!=c&&i[2]||O!=f&&i[3]||k!=d&&
i[4]||P!=m&&i[5]||S!=$&&i[6]||V!=h&&i[7]||i[1];return c=v,f=O,d=k,m=P,$=S,h=V,F(x)})}}function Zb(e,t){let n=Mi(t);return(o,s,r,a,i)=>s.map(c=>n(e(c)))}function ii(e,t,n){return new Date(e,t,n)}function Td(e,t){
return t(e)}var Xb="{YYYY}-{MM}-{DD} {h}:{mm}{aa}";function Od(e,t){return(n,o,s,r)=>r==null?vi:t(e(o))}function e0(e,t){let n=e.series[t];return n.width?n.stroke(e,t):n.points.width?n.points.stroke(e,
t):null}function t0(e,t){return e.series[t].fill(e,t)}var n0={show:!0,live:!0,isolate:!1,mount:yb,markers:{show:!0,width:2,stroke:e0,fill:t0,dash:"solid"},idx:null,idxs:null,values:[]};function o0(e,t){
let n=e.cursor.points,o=fn(),s=n.size(e,t);Qe(o,ur,s),Qe(o,fr,s);let r=s/-2;Qe(o,"marginLeft",r),Qe(o,"marginTop",r);let a=n.width(e,t,s);return a&&Qe(o,"borderWidth",a),o}function s0(e,t){let n=e.series[t].
points;return n._fill||n._stroke}function r0(e,t){let n=e.series[t].points;return n._stroke||n._fill}function l0(e,t){return e.series[t].points.size}var ci=[0,0];function a0(e,t,n){return ci[0]=t,ci[1]=
n,ci}function ml(e,t,n,o=!0){return s=>{s.button==0&&(!o||s.target==t)&&n(s)}}function ui(e,t,n,o=!0){return s=>{(!o||s.target==t)&&n(s)}}var i0={show:!0,x:!0,y:!0,lock:!1,move:a0,points:{one:!1,show:o0,
size:l0,width:0,stroke:r0,fill:s0},bind:{mousedown:ml,mouseup:ml,click:ml,dblclick:ml,mousemove:ui,mouseleave:ui,mouseenter:ui},drag:{setScale:!0,x:!0,y:!1,dist:0,uni:null,click:(e,t)=>{t.stopPropagation(),
t.stopImmediatePropagation()},_x:!1,_y:!1},focus:{dist:(e,t,n,o,s)=>o-s,prox:-1,bias:0},hover:{skip:[void 0],prox:null,bias:0},left:-10,top:-10,idx:null,dataIdx:null,idxs:null,event:null},ap={show:!0,
stroke:"rgba(0,0,0,0.07)",width:2},Pi=dt({},ap,{filter:Jd}),ip=dt({},Pi,{size:10}),cp=dt({},ap,{show:!1}),Ei='12px system-ui, -apple-system, "Segoe UI", Roboto, "Helvetica Neue", Arial, "Noto Sans", s\
ans-serif, "Apple Color Emoji", "Segoe UI Emoji", "Segoe UI Symbol", "Noto Color Emoji"',up="bold "+Ei,fp=1.5,Md={show:!0,scale:"x",stroke:yi,space:50,gap:5,alignTo:1,size:50,labelGap:0,labelSize:30,labelFont:up,
side:2,grid:Pi,ticks:ip,border:cp,font:Ei,lineGap:fp,rotate:0},c0="Value",u0="Time",Cd={show:!0,scale:"x",auto:!1,sorted:1,min:We,max:-We,idxs:[]};function f0(e,t,n,o,s){return t.map(r=>r==null?"":Ti(
r))}function d0(e,t,n,o,s,r,a){let i=[],c=mo.get(s)||0;n=a?n:Be(yl(n,s),c);for(let f=n;f<=o;f=Be(f+s,c))i.push(Object.is(f,-0)?0:f);return i}function $i(e,t,n,o,s,r,a){let i=[],c=e.scales[e.axes[t].scale].
log,f=c==10?Jn:zd,d=tn(f(n));s=vs(c,d),c==10&&(s=Do[wn(s,Do)]);let m=n,$=s*c;c==10&&($=Do[wn($,Do)]);do i.push(m),m=m+s,c==10&&!mo.has(m)&&(m=Be(m,mo.get(s))),m>=$&&(s=m,$=s*c,c==10&&($=Do[wn($,Do)]));while(m<=
o);return i}function p0(e,t,n,o,s,r,a){let c=e.scales[e.axes[t].scale].asinh,f=o>c?$i(e,t,Wt(c,n),o,s):[c],d=o>=0&&n<=0?[0]:[];return(n<-c?$i(e,t,Wt(c,-o),-n,s):[c]).reverse().map($=>-$).concat(d,f)}var dp=/./,
m0=/[12357]/,h0=/[125]/,Pd=/1/,gi=(e,t,n,o)=>e.map((s,r)=>t==4&&s==0||r%o==0&&n.test(s.toExponential()[s<0?1:0])?s:null);function $0(e,t,n,o,s){let r=e.axes[n],a=r.scale,i=e.scales[a],c=e.valToPos,f=r.
_space,d=c(10,a),m=c(9,a)-d>=f?dp:c(7,a)-d>=f?m0:c(5,a)-d>=f?h0:Pd;if(m==Pd){let $=$t(c(1,a)-d);if($<f)return gi(t.slice().reverse(),i.distr,m,dn(f/$)).reverse()}return gi(t,i.distr,m,1)}function g0(e,t,n,o,s){
let r=e.axes[n],a=r.scale,i=r._space,c=e.valToPos,f=$t(c(1,a)-c(2,a));return f<i?gi(t.slice().reverse(),3,dp,dn(i/f)).reverse():t}function b0(e,t,n,o){return o==null?vi:t==null?"":Ti(t)}var Ed={show:!0,
scale:"y",stroke:yi,space:30,gap:5,alignTo:1,size:50,labelGap:0,labelSize:30,labelFont:up,side:3,grid:Pi,ticks:ip,border:cp,font:Ei,lineGap:fp,rotate:0};function _0(e,t){let n=3+(e||1)*2;return Be(n*t,
3)}function w0(e,t){let{scale:n,idxs:o}=e.series[0],s=e._data[0],r=e.valToPos(s[o[0]],n,!0),a=e.valToPos(s[o[1]],n,!0),i=$t(a-r),c=e.series[t],f=i/(c.points.space*Ae);return o[1]-o[0]<=f}var Rd={scale:null,
auto:!0,sorted:0,min:We,max:-We},pp=(e,t,n,o,s)=>s,Nd={show:!0,auto:!0,sorted:0,gaps:pp,alpha:1,facets:[dt({},Rd,{scale:"x"}),dt({},Rd,{scale:"y"})]},Ad={scale:"y",auto:!0,sorted:0,show:!0,spanGaps:!1,
gaps:pp,alpha:1,points:{show:w0,filter:null},values:null,min:We,max:-We,idxs:[],path:null,clip:null};function y0(e,t,n,o,s){return n/10}var mp={time:!0,auto:!0,distr:1,log:10,asinh:1,min:null,max:null,
dir:1,ori:0},v0=dt({},mp,{time:!1,ori:1}),Ld={};function hp(e,t){let n=Ld[e];return n||(n={key:e,plots:[],sub(o){n.plots.push(o)},unsub(o){n.plots=n.plots.filter(s=>s!=o)},pub(o,s,r,a,i,c,f){for(let d=0;d<
n.plots.length;d++)n.plots[d]!=s&&n.plots[d].pub(o,s,r,a,i,c,f)}},e!=null&&(Ld[e]=n)),n}var Ss=1,bi=2;function Ho(e,t,n){let o=e.mode,s=e.series[t],r=o==2?e._data[t]:e._data,a=e.scales,i=e.bbox,c=r[0],
f=o==2?r[1]:r[t],d=o==2?a[s.facets[0].scale]:a[e.series[0].scale],m=o==2?a[s.facets[1].scale]:a[s.scale],$=i.left,h=i.top,_=i.width,x=i.height,v=e.valToPosH,O=e.valToPosV;return d.ori==0?n(s,c,f,d,m,v,
O,$,h,_,x,xl,Os,Tl,gp,_p):n(s,c,f,d,m,O,v,h,$,x,_,Sl,Ms,Ai,bp,wp)}function Ri(e,t){let n=0,o=0,s=Ee(e.bands,Oi);for(let r=0;r<s.length;r++){let a=s[r];a.series[0]==t?n=a.dir:a.series[1]==t&&(a.dir==1?
o|=1:o|=2)}return[n,o==1?-1:o==2?1:o==3?2:0]}function k0(e,t,n,o,s){let r=e.mode,a=e.series[t],i=r==2?a.facets[1].scale:a.scale,c=e.scales[i];return s==-1?c.min:s==1?c.max:c.distr==3?c.dir==1?c.min:c.
max:0}function Gn(e,t,n,o,s,r){return Ho(e,t,(a,i,c,f,d,m,$,h,_,x,v)=>{let O=a.pxRound,k=f.dir*(f.ori==0?1:-1),P=f.ori==0?Os:Ms,S,V;k==1?(S=n,V=o):(S=o,V=n);let F=O(m(i[S],f,x,h)),le=O($(c[S],d,v,_)),
Y=O(m(i[V],f,x,h)),me=O($(r==1?d.max:d.min,d,v,_)),Z=new Path2D(s);return P(Z,Y,me),P(Z,F,me),P(Z,F,le),Z})}function kl(e,t,n,o,s,r){let a=null;if(e.length>0){a=new Path2D;let i=t==0?Tl:Ai,c=n;for(let m=0;m<
e.length;m++){let $=e[m];if($[1]>$[0]){let h=$[0]-c;h>0&&i(a,c,o,h,o+r),c=$[1]}}let f=n+s-c,d=10;f>0&&i(a,c,o-d/2,f,o+r+d)}return a}function x0(e,t,n){let o=e[e.length-1];o&&o[0]==t?o[1]=n:e.push([t,n])}
function Ni(e,t,n,o,s,r,a){let i=[],c=e.length;for(let f=s==1?n:o;f>=n&&f<=o;f+=s)if(t[f]===null){let m=f,$=f;if(s==1)for(;++f<=o&&t[f]===null;)$=f;else for(;--f>=n&&t[f]===null;)$=f;let h=r(e[m]),_=$==
m?h:r(e[$]),x=m-s;h=a<=0&&x>=0&&x<c?r(e[x]):h;let O=$+s;_=a>=0&&O>=0&&O<c?r(e[O]):_,_>=h&&i.push([h,_])}return i}function Fd(e){return e==0?Ud:e==1?ht:t=>qo(t,e)}function $p(e){let t=e==0?xl:Sl,n=e==0?
(s,r,a,i,c,f)=>{s.arcTo(r,a,i,c,f)}:(s,r,a,i,c,f)=>{s.arcTo(a,r,c,i,f)},o=e==0?(s,r,a,i,c)=>{s.rect(r,a,i,c)}:(s,r,a,i,c)=>{s.rect(a,r,c,i)};return(s,r,a,i,c,f=0,d=0)=>{f==0&&d==0?o(s,r,a,i,c):(f=yn(f,
i/2,c/2),d=yn(d,i/2,c/2),t(s,r+f,a),n(s,r+i,a,r+i,a+c,f),n(s,r+i,a+c,r,a+c,d),n(s,r,a+c,r,a,d),n(s,r,a,r+i,a,f),s.closePath())}}var xl=(e,t,n)=>{e.moveTo(t,n)},Sl=(e,t,n)=>{e.moveTo(n,t)},Os=(e,t,n)=>{
e.lineTo(t,n)},Ms=(e,t,n)=>{e.lineTo(n,t)},Tl=$p(0),Ai=$p(1),gp=(e,t,n,o,s,r)=>{e.arc(t,n,o,s,r)},bp=(e,t,n,o,s,r)=>{e.arc(n,t,o,s,r)},_p=(e,t,n,o,s,r,a)=>{e.bezierCurveTo(t,n,o,s,r,a)},wp=(e,t,n,o,s,r,a)=>{
e.bezierCurveTo(n,t,s,o,a,r)};function yp(e){return(t,n,o,s,r)=>Ho(t,n,(a,i,c,f,d,m,$,h,_,x,v)=>{let{pxRound:O,points:k}=a,P,S;f.ori==0?(P=xl,S=gp):(P=Sl,S=bp);let V=Be(k.width*Ae,3),F=(k.size-k.width)/
2*Ae,le=Be(F*2,3),Y=new Path2D,me=new Path2D,{left:Z,top:N,width:X,height:D}=t.bbox;Tl(me,Z-le,N-le,X+le*2,D+le*2);let te=K=>{if(c[K]!=null){let ke=O(m(i[K],f,x,h)),G=O($(c[K],d,v,_));P(Y,ke+F,G),S(Y,
ke,G,F,0,hl*2)}};if(r)r.forEach(te);else for(let K=o;K<=s;K++)te(K);return{stroke:V>0?Y:null,fill:Y,clip:me,flags:Ss|bi}})}function vp(e){return(t,n,o,s,r,a)=>{o!=s&&(r!=o&&a!=o&&e(t,n,o),r!=s&&a!=s&&
e(t,n,s),e(t,n,a))}}var S0=vp(Os),T0=vp(Ms);function kp(e){let t=Ee(e?.alignGaps,0);return(n,o,s,r)=>Ho(n,o,(a,i,c,f,d,m,$,h,_,x,v)=>{[s,r]=_l(c,s,r);let O=a.pxRound,k=D=>O(m(D,f,x,h)),P=D=>O($(D,d,v,
_)),S,V;f.ori==0?(S=Os,V=S0):(S=Ms,V=T0);let F=f.dir*(f.ori==0?1:-1),le={stroke:new Path2D,fill:null,clip:null,band:null,gaps:null,flags:Ss},Y=le.stroke,me=!1;if(r-s>=x*4){let D=U=>n.posToVal(U,f.key,
!0),te=null,K=null,ke,G,Bt,Ke=k(i[F==1?s:r]),Me=k(i[s]),qe=k(i[r]),he=D(F==1?Me+1:qe-1);for(let U=F==1?s:r;U>=s&&U<=r;U+=F){let pt=i[U],Ye=(F==1?pt<he:pt>he)?Ke:k(pt),Le=c[U];Ye==Ke?Le!=null?(G=Le,te==
null?(S(Y,Ye,P(G)),ke=te=K=G):G<te?te=G:G>K&&(K=G)):Le===null&&(me=!0):(te!=null&&V(Y,Ke,P(te),P(K),P(ke),P(G)),Le!=null?(G=Le,S(Y,Ye,P(G)),te=K=ke=G):(te=K=null,Le===null&&(me=!0)),Ke=Ye,he=D(Ke+F))}
te!=null&&te!=K&&Bt!=Ke&&V(Y,Ke,P(te),P(K),P(ke),P(G))}else for(let D=F==1?s:r;D>=s&&D<=r;D+=F){let te=c[D];te===null?me=!0:te!=null&&S(Y,k(i[D]),P(te))}let[N,X]=Ri(n,o);if(a.fill!=null||N!=0){let D=le.
fill=new Path2D(Y),te=a.fillTo(n,o,a.min,a.max,N),K=P(te),ke=k(i[s]),G=k(i[r]);F==-1&&([G,ke]=[ke,G]),S(D,G,K),S(D,ke,K)}if(!a.spanGaps){let D=[];me&&D.push(...Ni(i,c,s,r,F,k,t)),le.gaps=D=a.gaps(n,o,
s,r,D),le.clip=kl(D,f.ori,h,_,x,v)}return X!=0&&(le.band=X==2?[Gn(n,o,s,r,Y,-1),Gn(n,o,s,r,Y,1)]:Gn(n,o,s,r,Y,X)),le})}function O0(e){let t=Ee(e.align,1),n=Ee(e.ascDesc,!1),o=Ee(e.alignGaps,0),s=Ee(e.
extend,!1);return(r,a,i,c)=>Ho(r,a,(f,d,m,$,h,_,x,v,O,k,P)=>{[i,c]=_l(m,i,c);let S=f.pxRound,{left:V,width:F}=r.bbox,le=Me=>S(_(Me,$,k,v)),Y=Me=>S(x(Me,h,P,O)),me=$.ori==0?Os:Ms,Z={stroke:new Path2D,fill:null,
clip:null,band:null,gaps:null,flags:Ss},N=Z.stroke,X=$.dir*($.ori==0?1:-1),D=Y(m[X==1?i:c]),te=le(d[X==1?i:c]),K=te,ke=te;s&&t==-1&&(ke=V,me(N,ke,D)),me(N,te,D);for(let Me=X==1?i:c;Me>=i&&Me<=c;Me+=X){
let qe=m[Me];if(qe==null)continue;let he=le(d[Me]),U=Y(qe);t==1?me(N,he,D):me(N,K,U),me(N,he,U),D=U,K=he}let G=K;s&&t==1&&(G=V+F,me(N,G,D));let[Bt,Ke]=Ri(r,a);if(f.fill!=null||Bt!=0){let Me=Z.fill=new Path2D(
N),qe=f.fillTo(r,a,f.min,f.max,Bt),he=Y(qe);me(Me,G,he),me(Me,ke,he)}if(!f.spanGaps){let Me=[];Me.push(...Ni(d,m,i,c,X,le,o));let qe=f.width*Ae/2,he=n||t==1?qe:-qe,U=n||t==-1?-qe:qe;Me.forEach(pt=>{pt[0]+=
he,pt[1]+=U}),Z.gaps=Me=f.gaps(r,a,i,c,Me),Z.clip=kl(Me,$.ori,v,O,k,P)}return Ke!=0&&(Z.band=Ke==2?[Gn(r,a,i,c,N,-1),Gn(r,a,i,c,N,1)]:Gn(r,a,i,c,N,Ke)),Z})}function qd(e,t,n,o,s,r,a=We){if(e.length>1){
let i=null;for(let c=0,f=1/0;c<e.length;c++)if(t[c]!==void 0){if(i!=null){let d=$t(e[c]-e[i]);d<f&&(f=d,a=$t(n(e[c],o,s,r)-n(e[i],o,s,r)))}i=c}}return a}function M0(e){e=e||mr;let t=Ee(e.size,[.6,We,1]),
n=e.align||0,o=e.gap||0,s=e.radius;s=s==null?[0,0]:typeof s=="number"?[s,0]:s;let r=ve(s),a=1-t[0],i=Ee(t[1],We),c=Ee(t[2],1),f=Ee(e.disp,mr),d=Ee(e.each,h=>{}),{fill:m,stroke:$}=f;return(h,_,x,v)=>Ho(
h,_,(O,k,P,S,V,F,le,Y,me,Z,N)=>{let X=O.pxRound,D=n,te=o*Ae,K=i*Ae,ke=c*Ae,G,Bt;S.ori==0?[G,Bt]=r(h,_):[Bt,G]=r(h,_);let Ke=S.dir*(S.ori==0?1:-1),Me=S.ori==0?Tl:Ai,qe=S.ori==0?d:(W,He,mt,Uo,go,kn,bo)=>{
d(W,He,mt,go,Uo,bo,kn)},he=Ee(h.bands,Oi).find(W=>W.series[0]==_),U=he!=null?he.dir:0,pt=O.fillTo(h,_,O.min,O.max,U),Nt=X(le(pt,V,N,me)),Ye,Le,pn,Ut=Z,nt=X(O.width*Ae),vn=!1,Fn=null,on=null,Zn=null,jo=null;
m!=null&&(nt==0||$!=null)&&(vn=!0,Fn=m.values(h,_,x,v),on=new Map,new Set(Fn).forEach(W=>{W!=null&&on.set(W,new Path2D)}),nt>0&&(Zn=$.values(h,_,x,v),jo=new Map,new Set(Zn).forEach(W=>{W!=null&&jo.set(
W,new Path2D)})));let{x0:zo,size:Ls}=f;if(zo!=null&&Ls!=null){D=1,k=zo.values(h,_,x,v),zo.unit==2&&(k=k.map(mt=>h.posToVal(Y+mt*Z,S.key,!0)));let W=Ls.values(h,_,x,v);Ls.unit==2?Le=W[0]*Z:Le=F(W[0],S,
Z,Y)-F(0,S,Z,Y),Ut=qd(k,P,F,S,Z,Y,Ut),pn=Ut-Le+te}else Ut=qd(k,P,F,S,Z,Y,Ut),pn=Ut*a+te,Le=Ut-pn;pn<1&&(pn=0),nt>=Le/2&&(nt=0),pn<5&&(X=Ud);let $r=pn>0,ho=Ut-pn-($r?nt:0);Le=X(hi(ho,ke,K)),Ye=(D==0?Le/
2:D==Ke?0:Le)-D*Ke*((D==0?te/2:0)+($r?nt/2:0));let At={stroke:null,fill:null,clip:null,band:null,gaps:null,flags:0},Vo=vn?null:new Path2D,qn=null;if(he!=null)qn=h.data[he.series[1]];else{let{y0:W,y1:He}=f;
W!=null&&He!=null&&(P=He.values(h,_,x,v),qn=W.values(h,_,x,v))}let $o=G*Le,de=Bt*Le;for(let W=Ke==1?x:v;W>=x&&W<=v;W+=Ke){let He=P[W];if(He==null)continue;if(qn!=null){let Ht=qn[W]??0;if(He-Ht==0)continue;
Nt=le(Ht,V,N,me)}let mt=S.distr!=2||f!=null?k[W]:W,Uo=F(mt,S,Z,Y),go=le(Ee(He,pt),V,N,me),kn=X(Uo-Ye),bo=X(Wt(go,Nt)),Jt=X(yn(go,Nt)),sn=bo-Jt;if(He!=null){let Ht=He<0?de:$o,mn=He<0?$o:de;vn?(nt>0&&Zn[W]!=
null&&Me(jo.get(Zn[W]),kn,Jt+tn(nt/2),Le,Wt(0,sn-nt),Ht,mn),Fn[W]!=null&&Me(on.get(Fn[W]),kn,Jt+tn(nt/2),Le,Wt(0,sn-nt),Ht,mn)):Me(Vo,kn,Jt+tn(nt/2),Le,Wt(0,sn-nt),Ht,mn),qe(h,_,W,kn-nt/2,Jt,Le+nt,sn)}}
return nt>0?At.stroke=vn?jo:Vo:vn||(At._fill=O.width==0?O._fill:O._stroke??O._fill,At.width=0),At.fill=vn?on:Vo,At})}function C0(e,t){let n=Ee(t?.alignGaps,0);return(o,s,r,a)=>Ho(o,s,(i,c,f,d,m,$,h,_,x,v,O)=>{
[r,a]=_l(f,r,a);let k=i.pxRound,P=G=>k($(G,d,v,_)),S=G=>k(h(G,m,O,x)),V,F,le;d.ori==0?(V=xl,le=Os,F=_p):(V=Sl,le=Ms,F=wp);let Y=d.dir*(d.ori==0?1:-1),me=P(c[Y==1?r:a]),Z=me,N=[],X=[];for(let G=Y==1?r:
a;G>=r&&G<=a;G+=Y)if(f[G]!=null){let Ke=c[G],Me=P(Ke);N.push(Z=Me),X.push(S(f[G]))}let D={stroke:e(N,X,V,le,F,k),fill:null,clip:null,band:null,gaps:null,flags:Ss},te=D.stroke,[K,ke]=Ri(o,s);if(i.fill!=
null||K!=0){let G=D.fill=new Path2D(te),Bt=i.fillTo(o,s,i.min,i.max,K),Ke=S(Bt);le(G,Z,Ke),le(G,me,Ke)}if(!i.spanGaps){let G=[];G.push(...Ni(c,f,r,a,Y,P,n)),D.gaps=G=i.gaps(o,s,r,a,G),D.clip=kl(G,d.ori,
_,x,v,O)}return ke!=0&&(D.band=ke==2?[Gn(o,s,r,a,te,-1),Gn(o,s,r,a,te,1)]:Gn(o,s,r,a,te,ke)),D})}function P0(e){return C0(E0,e)}function E0(e,t,n,o,s,r){let a=e.length;if(a<2)return null;let i=new Path2D;
if(n(i,e[0],t[0]),a==2)o(i,e[1],t[1]);else{let c=Array(a),f=Array(a-1),d=Array(a-1),m=Array(a-1);for(let $=0;$<a-1;$++)d[$]=t[$+1]-t[$],m[$]=e[$+1]-e[$],f[$]=d[$]/m[$];c[0]=f[0];for(let $=1;$<a-1;$++)
f[$]===0||f[$-1]===0||f[$-1]>0!=f[$]>0?c[$]=0:(c[$]=3*(m[$-1]+m[$])/((2*m[$]+m[$-1])/f[$-1]+(m[$]+2*m[$-1])/f[$]),isFinite(c[$])||(c[$]=0));c[a-1]=f[a-2];for(let $=0;$<a-1;$++)s(i,e[$]+m[$]/3,t[$]+c[$]*
m[$]/3,e[$+1]-m[$]/3,t[$+1]-c[$+1]*m[$]/3,e[$+1],t[$+1])}return i}var _i=new Set;function Dd(){for(let e of _i)e.syncRect(!0)}Ts&&(Wo(fb,ys,Dd),Wo(db,ys,Dd,!0),Wo($l,ys,()=>{Tt.pxRatio=Ae}));var R0=kp(),
N0=yp();function Id(e,t,n,o){return(o?[e[0],e[1]].concat(e.slice(2)):[e[0]].concat(e.slice(1))).map((r,a)=>wi(r,a,t,n))}function A0(e,t){return e.map((n,o)=>o==0?{}:dt({},t,n))}function wi(e,t,n,o){return dt(
{},t==0?n:o,e)}function xp(e,t,n){return t==null?ks:[t,n]}var L0=xp;function F0(e,t,n){return t==null?ks:gl(t,n,Si,!0)}function Sp(e,t,n,o){return t==null?ks:wl(t,n,e.scales[o].log,!1)}var q0=Sp;function Tp(e,t,n,o){
return t==null?ks:xi(t,n,e.scales[o].log,!1)}var D0=Tp;function I0(e,t,n,o,s){let r=Wt(gd(e),gd(t)),a=t-e,i=wn(s/o*a,n);do{let c=n[i],f=o*c/a;if(f>=s&&r+(c<5?mo.get(c):0)<=17)return[c,f]}while(++i<n.length);
return[0,0]}function Wd(e){let t,n;return e=e.replace(/(\d+)px/,(o,s)=>(t=ht((n=+s)*Ae))+"px"),[e,t,n]}function W0(e){e.show&&[e.font,e.labelFont].forEach(t=>{let n=Be(t[2]*Ae,1);t[0]=t[0].replace(/[0-9.]+px/,
n+"px"),t[1]=n})}function Tt(e,t,n){let o={mode:Ee(e.mode,1)},s=o.mode;function r(u,p,g,b){let w=p.valToPct(u);return b+g*(p.dir==-1?1-w:w)}function a(u,p,g,b){let w=p.valToPct(u);return b+g*(p.dir==-1?
w:1-w)}function i(u,p,g,b){return p.ori==0?r(u,p,g,b):a(u,p,g,b)}o.valToPosH=r,o.valToPosV=a;let c=!1;o.status=0;let f=o.root=fn(Jg);if(e.id!=null&&(f.id=e.id),en(f,e.class),e.title){let u=fn(Kg,f);u.
textContent=e.title}let d=_n("canvas"),m=o.ctx=d.getContext("2d"),$=fn(Yg,f);Wo("click",$,u=>{u.target===_&&(ze!=os||Ze!=ss)&&Mt.click(o,u)},!0);let h=o.under=fn(Zg,$);$.appendChild(d);let _=o.over=fn(
Xg,$);e=xs(e);let x=+Ee(e.pxAlign,1),v=Fd(x);(e.plugins||[]).forEach(u=>{u.opts&&(e=u.opts(o,e)||e)});let O=e.ms||.001,k=o.series=s==1?Id(e.series||[],Cd,Ad,!1):A0(e.series||[null],Nd),P=o.axes=Id(e.axes||
[],Md,Ed,!0),S=o.scales={},V=o.bands=e.bands||[];V.forEach(u=>{u.fill=ve(u.fill||null),u.dir=Ee(u.dir,-1)});let F=s==2?k[1].facets[0].scale:k[0].scale,le={axes:fh,series:lh},Y=(e.drawOrder||["axes","s\
eries"]).map(u=>le[u]);function me(u){let p=u.distr==3?g=>Jn(g>0?g:u.clamp(o,g,u.min,u.max,u.key)):u.distr==4?g=>ai(g,u.asinh):u.distr==100?g=>u.fwd(g):g=>g;return g=>{let b=p(g),{_min:w,_max:y}=u,T=y-
w;return(b-w)/T}}function Z(u){let p=S[u];if(p==null){let g=(e.scales||mr)[u]||mr;if(g.from!=null){Z(g.from);let b=dt({},S[g.from],g,{key:u});b.valToPct=me(b),S[u]=b}else{p=S[u]=dt({},u==F?mp:v0,g),p.
key=u;let b=p.time,w=p.range,y=po(w);if((u!=F||s==2&&!b)&&(y&&(w[0]==null||w[1]==null)&&(w={min:w[0]==null?md:{mode:1,hard:w[0],soft:w[0]},max:w[1]==null?md:{mode:1,hard:w[1],soft:w[1]}},y=!1),!y&&vl(
w))){let T=w;w=(C,R,q)=>R==null?ks:gl(R,q,T)}p.range=ve(w||(b?L0:u==F?p.distr==3?q0:p.distr==4?D0:xp:p.distr==3?Sp:p.distr==4?Tp:F0)),p.auto=ve(y?!1:p.auto),p.clamp=ve(p.clamp||y0),p._min=p._max=null,
p.valToPct=me(p)}}}Z("x"),Z("y"),s==1&&k.forEach(u=>{Z(u.scale)}),P.forEach(u=>{Z(u.scale)});for(let u in e.scales)Z(u);let N=S[F],X=N.distr,D,te;N.ori==0?(en(f,Gg),D=r,te=a):(en(f,Qg),D=a,te=r);let K={};
for(let u in S){let p=S[u];(p.min!=null||p.max!=null)&&(K[u]={min:p.min,max:p.max},p.min=p.max=null)}let ke=e.tzDate||(u=>new Date(ht(u/O))),G=e.fmtDate||Mi,Bt=O==1?Gb(ke):Yb(ke),Ke=Sd(ke,xd(O==1?Jb:Kb,
G)),Me=Od(ke,Td(Xb,G)),qe=[],he=o.legend=dt({},n0,e.legend),U=o.cursor=dt({},i0,{drag:{y:s==2}},e.cursor),pt=he.show,Nt=U.show,Ye=he.markers;he.idxs=qe,Ye.width=ve(Ye.width),Ye.dash=ve(Ye.dash),Ye.stroke=
ve(Ye.stroke),Ye.fill=ve(Ye.fill);let Le,pn,Ut,nt=[],vn=[],Fn,on=!1,Zn={};if(he.live){let u=k[1]?k[1].values:null;on=u!=null,Fn=on?u(o,1,0):{_:0};for(let p in Fn)Zn[p]=vi}if(pt)if(Le=_n("table",rb,f),
Ut=_n("tbody",null,Le),he.mount(o,Le),on){pn=_n("thead",null,Le,Ut);let u=_n("tr",null,pn);_n("th",null,u);for(var jo in Fn)_n("th",td,u).textContent=jo}else en(Le,ab),he.live&&en(Le,lb);let zo={show:!0},
Ls={show:!1};function $r(u,p){if(p==0&&(on||!he.live||s==2))return ks;let g=[],b=_n("tr",ib,Ut,Ut.childNodes[p]);en(b,u.class),u.show||en(b,Io);let w=_n("th",null,b);if(Ye.show){let C=fn(cb,w);if(p>0){
let R=Ye.width(o,p);R&&(C.style.border=R+"px "+Ye.dash(o,p)+" "+Ye.stroke(o,p)),C.style.background=Ye.fill(o,p)}}let y=fn(td,w);u.label instanceof HTMLElement?y.appendChild(u.label):y.textContent=u.label,
p>0&&(Ye.show||(y.style.color=u.width>0?Ye.stroke(o,p):Ye.fill(o,p)),At("click",w,C=>{if(U._lock)return;wo(C);let R=k.indexOf(u);if((C.ctrlKey||C.metaKey)!=he.isolate){let q=k.some((I,z)=>z>0&&z!=R&&I.
show);k.forEach((I,z)=>{z>0&&Sn(z,q?z==R?zo:Ls:zo,!0,ft.setSeries)})}else Sn(R,{show:!u.show},!0,ft.setSeries)},!1),Go&&At(rd,w,C=>{U._lock||(wo(C),Sn(k.indexOf(u),ls,!0,ft.setSeries))},!1));for(var T in Fn){
let C=_n("td",ub,b);C.textContent="--",g.push(C)}return[b,g]}let ho=new Map;function At(u,p,g,b=!0){let w=ho.get(p)||{},y=U.bind[u](o,p,g,b);y&&(Wo(u,p,w[u]=y),ho.set(p,w))}function Vo(u,p,g){let b=ho.
get(p)||{};for(let w in b)(u==null||w==u)&&(mi(w,p,b[w]),delete b[w]);u==null&&ho.delete(p)}let qn=0,$o=0,de=0,W=0,He=0,mt=0,Uo=He,go=mt,kn=de,bo=W,Jt=0,sn=0,Ht=0,mn=0;o.bbox={};let ql=!1,gr=!1,Jo=!1,
_o=!1,br=!1,rn=!1;function Dl(u,p,g){(g||u!=o.width||p!=o.height)&&Qi(u,p),Xo(!1),Jo=!0,gr=!0,es()}function Qi(u,p){o.width=qn=de=u,o.height=$o=W=p,He=mt=0,Xm(),eh();let g=o.bbox;Jt=g.left=qo(He*Ae,.5),
sn=g.top=qo(mt*Ae,.5),Ht=g.width=qo(de*Ae,.5),mn=g.height=qo(W*Ae,.5)}let Km=3;function Ym(){let u=!1,p=0;for(;!u;){p++;let g=ch(p),b=uh(p);u=p==Km||g&&b,u||(Qi(o.width,o.height),gr=!0)}}function Zm({
width:u,height:p}){Dl(u,p)}o.setSize=Zm;function Xm(){let u=!1,p=!1,g=!1,b=!1;P.forEach((w,y)=>{if(w.show&&w._show){let{side:T,_size:C}=w,R=T%2,q=w.label!=null?w.labelSize:0,I=C+q;I>0&&(R?(de-=I,T==3?
(He+=I,b=!0):g=!0):(W-=I,T==0?(mt+=I,u=!0):p=!0))}}),yo[0]=u,yo[1]=g,yo[2]=p,yo[3]=b,de-=Xn[1]+Xn[3],He+=Xn[3],W-=Xn[2]+Xn[0],mt+=Xn[0]}function eh(){let u=He+de,p=mt+W,g=He,b=mt;function w(y,T){switch(y){case 1:
return u+=T,u-T;case 2:return p+=T,p-T;case 3:return g-=T,g+T;case 0:return b-=T,b+T}}P.forEach((y,T)=>{if(y.show&&y._show){let C=y.side;y._pos=w(C,y._size),y.label!=null&&(y._lpos=w(C,y.labelSize))}})}
if(U.dataIdx==null){let u=U.hover,p=u.skip=new Set(u.skip??[]);p.add(void 0);let g=u.prox=ve(u.prox),b=u.bias??=0;U.dataIdx=(w,y,T,C)=>{if(y==0)return T;let R=T,q=g(w,y,T,C)??We,I=q>=0&&q<We,z=N.ori==
0?de:W,se=U.left,Re=t[0],Ce=t[y];if(p.has(Ce[T])){R=null;let be=null,ee=null,J;if(b==0||b==-1)for(J=T;be==null&&J-- >0;)p.has(Ce[J])||(be=J);if(b==0||b==1)for(J=T;ee==null&&J++<Ce.length;)p.has(Ce[J])||
(ee=J);if(be!=null||ee!=null)if(I){let Ue=be==null?-1/0:D(Re[be],N,z,0),it=ee==null?1/0:D(Re[ee],N,z,0),vt=se-Ue,De=it-se;vt<=De?vt<=q&&(R=be):De<=q&&(R=ee)}else R=ee==null?be:be==null?ee:T-be<=ee-T?be:
ee}else I&&$t(se-D(Re[T],N,z,0))>q&&(R=null);return R}}let wo=u=>{U.event=u};U.idxs=qe,U._lock=!1;let Ct=U.points;Ct.show=ve(Ct.show),Ct.size=ve(Ct.size),Ct.stroke=ve(Ct.stroke),Ct.width=ve(Ct.width),
Ct.fill=ve(Ct.fill);let xn=o.focus=dt({},e.focus||{alpha:.3},U.focus),Go=xn.prox>=0,Qo=Go&&Ct.one,ln=[],Ko=[],Yo=[];function Ki(u,p){let g=Ct.show(o,p);if(g instanceof HTMLElement)return en(g,sb),en(g,
u.class),An(g,-10,-10,de,W),_.insertBefore(g,ln[p]),g}function Yi(u,p){if(s==1||p>0){let g=s==1&&S[u.scale].time,b=u.value;u.value=g?wd(b)?Od(ke,Td(b,G)):b||Me:b||b0,u.label=u.label||(g?u0:c0)}if(Qo||
p>0){u.width=u.width==null?1:u.width,u.paths=u.paths||R0||vb,u.fillTo=ve(u.fillTo||k0),u.pxAlign=+Ee(u.pxAlign,x),u.pxRound=Fd(u.pxAlign),u.stroke=ve(u.stroke||null),u.fill=ve(u.fill||null),u._stroke=
u._fill=u._paths=u._focus=null;let g=_0(Wt(1,u.width),1),b=u.points=dt({},{size:g,width:Wt(1,g*.2),stroke:u.stroke,space:g*2,paths:N0,_stroke:null,_fill:null},u.points);b.show=ve(b.show),b.filter=ve(b.
filter),b.fill=ve(b.fill),b.stroke=ve(b.stroke),b.paths=ve(b.paths),b.pxAlign=u.pxAlign}if(pt){let g=$r(u,p);nt.splice(p,0,g[0]),vn.splice(p,0,g[1]),he.values.push(null)}if(Nt){qe.splice(p,0,null);let g=null;
Qo?p==0&&(g=Ki(u,p)):p>0&&(g=Ki(u,p)),ln.splice(p,0,g),Ko.splice(p,0,0),Yo.splice(p,0,0)}yt("addSeries",p)}function th(u,p){p=p??k.length,u=s==1?wi(u,p,Cd,Ad):wi(u,p,{},Nd),k.splice(p,0,u),Yi(k[p],p)}
o.addSeries=th;function nh(u){if(k.splice(u,1),pt){he.values.splice(u,1),vn.splice(u,1);let p=nt.splice(u,1)[0];Vo(null,p.firstChild),p.remove()}Nt&&(qe.splice(u,1),ln.splice(u,1)[0].remove(),Ko.splice(
u,1),Yo.splice(u,1)),yt("delSeries",u)}o.delSeries=nh;let yo=[!1,!1,!1,!1];function oh(u,p){if(u._show=u.show,u.show){let g=u.side%2,b=S[u.scale];b==null&&(u.scale=g?k[1].scale:F,b=S[u.scale]);let w=b.
time;u.size=ve(u.size),u.space=ve(u.space),u.rotate=ve(u.rotate),po(u.incrs)&&u.incrs.forEach(T=>{!mo.has(T)&&mo.set(T,Qd(T))}),u.incrs=ve(u.incrs||(b.distr==2?zb:w?O==1?Ub:Qb:Do)),u.splits=ve(u.splits||
(w&&b.distr==1?Bt:b.distr==3?$i:b.distr==4?p0:d0)),u.stroke=ve(u.stroke),u.grid.stroke=ve(u.grid.stroke),u.ticks.stroke=ve(u.ticks.stroke),u.border.stroke=ve(u.border.stroke);let y=u.values;u.values=po(
y)&&!po(y[0])?ve(y):w?po(y)?Sd(ke,xd(y,G)):wd(y)?Zb(ke,y):y||Ke:y||f0,u.filter=ve(u.filter||(b.distr>=3&&b.log==10?$0:b.distr==3&&b.log==2?g0:Jd)),u.font=Wd(u.font),u.labelFont=Wd(u.labelFont),u._size=
u.size(o,null,p,0),u._space=u._rotate=u._incrs=u._found=u._splits=u._values=null,u._size>0&&(yo[p]=!0,u._el=fn(eb,$))}}function Fs(u,p,g,b){let[w,y,T,C]=g,R=p%2,q=0;return R==0&&(C||y)&&(q=p==0&&!w||p==
2&&!T?ht(Md.size/3):0),R==1&&(w||T)&&(q=p==1&&!y||p==3&&!C?ht(Ed.size/2):0),q}let Zi=o.padding=(e.padding||[Fs,Fs,Fs,Fs]).map(u=>ve(Ee(u,Fs))),Xn=o._padding=Zi.map((u,p)=>u(o,p,yo,0)),Ot,gt=null,bt=null,
_r=s==1?k[0].idxs:null,hn=null,qs=!1;function Xi(u,p){if(t=u??[],o.data=o._data=t,s==2){Ot=0;for(let g=1;g<k.length;g++)Ot+=t[g][0].length}else{t.length==0&&(o.data=o._data=t=[[]]),hn=t[0],Ot=hn.length;
let g=t;if(X==2){g=t.slice();let b=g[0]=Array(Ot);for(let w=0;w<Ot;w++)b[w]=w}o._data=t=g}if(Xo(!0),yt("setData"),X==2&&(Jo=!0),p!==!1){let g=N;g.auto(o,qs)?Il():to(F,g.min,g.max),_o=_o||U.left>=0,rn=
!0,es()}}o.setData=Xi;function Il(){qs=!0;let u,p;s==1&&(Ot>0?(gt=_r[0]=0,bt=_r[1]=Ot-1,u=t[0][gt],p=t[0][bt],X==2?(u=gt,p=bt):u==p&&(X==3?[u,p]=wl(u,u,N.log,!1):X==4?[u,p]=xi(u,u,N.log,!1):N.time?p=u+
ht(86400/O):[u,p]=gl(u,p,Si,!0))):(gt=_r[0]=u=null,bt=_r[1]=p=null)),to(F,u,p)}let wr,Zo,Wl,Bl,Hl,jl,zl,Vl,Ul,jt;function ec(u,p,g,b,w,y){u??=od,g??=Oi,b??="butt",w??=od,y??="round",u!=wr&&(m.strokeStyle=
wr=u),w!=Zo&&(m.fillStyle=Zo=w),p!=Wl&&(m.lineWidth=Wl=p),y!=Hl&&(m.lineJoin=Hl=y),b!=jl&&(m.lineCap=jl=b),g!=Bl&&m.setLineDash(Bl=g)}function tc(u,p,g,b){p!=Zo&&(m.fillStyle=Zo=p),u!=zl&&(m.font=zl=u),
g!=Vl&&(m.textAlign=Vl=g),b!=Ul&&(m.textBaseline=Ul=b)}function Jl(u,p,g,b,w=0){if(b.length>0&&u.auto(o,qs)&&(p==null||p.min==null)){let y=Ee(gt,0),T=Ee(bt,b.length-1),C=g.min==null?$b(b,y,T,w,u.distr==
3):[g.min,g.max];u.min=yn(u.min,g.min=C[0]),u.max=Wt(u.max,g.max=C[1])}}let nc={min:null,max:null};function sh(){for(let b in S){let w=S[b];K[b]==null&&(w.min==null||K[F]!=null&&w.auto(o,qs))&&(K[b]=nc)}
for(let b in S){let w=S[b];K[b]==null&&w.from!=null&&K[w.from]!=null&&(K[b]=nc)}K[F]!=null&&Xo(!0);let u={};for(let b in K){let w=K[b];if(w!=null){let y=u[b]=xs(S[b],Sb);if(w.min!=null)dt(y,w);else if(b!=
F||s==2)if(Ot==0&&y.from==null){let T=y.range(o,null,null,b);y.min=T[0],y.max=T[1]}else y.min=We,y.max=-We}}if(Ot>0){k.forEach((b,w)=>{if(s==1){let y=b.scale,T=K[y];if(T==null)return;let C=u[y];if(w==
0){let R=C.range(o,C.min,C.max,y);C.min=R[0],C.max=R[1],gt=wn(C.min,t[0]),bt=wn(C.max,t[0]),bt-gt>1&&(t[0][gt]<C.min&&gt++,t[0][bt]>C.max&&bt--),b.min=hn[gt],b.max=hn[bt]}else b.show&&b.auto&&Jl(C,T,b,
t[w],b.sorted);b.idxs[0]=gt,b.idxs[1]=bt}else if(w>0&&b.show&&b.auto){let[y,T]=b.facets,C=y.scale,R=T.scale,[q,I]=t[w],z=u[C],se=u[R];z!=null&&Jl(z,K[C],y,q,y.sorted),se!=null&&Jl(se,K[R],T,I,T.sorted),
b.min=T.min,b.max=T.max}});for(let b in u){let w=u[b],y=K[b];if(w.from==null&&(y==null||y.min==null)){let T=w.range(o,w.min==We?null:w.min,w.max==-We?null:w.max,b);w.min=T[0],w.max=T[1]}}}for(let b in u){
let w=u[b];if(w.from!=null){let y=u[w.from];if(y.min==null)w.min=w.max=null;else{let T=w.range(o,y.min,y.max,b);w.min=T[0],w.max=T[1]}}}let p={},g=!1;for(let b in u){let w=u[b],y=S[b];if(y.min!=w.min||
y.max!=w.max){y.min=w.min,y.max=w.max;let T=y.distr;y._min=T==3?Jn(y.min):T==4?ai(y.min,y.asinh):T==100?y.fwd(y.min):y.min,y._max=T==3?Jn(y.max):T==4?ai(y.max,y.asinh):T==100?y.fwd(y.max):y.max,p[b]=g=
!0}}if(g){k.forEach((b,w)=>{s==2?w>0&&p.y&&(b._paths=null):p[b.scale]&&(b._paths=null)});for(let b in p)Jo=!0,yt("setScale",b);Nt&&U.left>=0&&(_o=rn=!0)}for(let b in K)K[b]=null}function rh(u){let p=hi(
gt-1,0,Ot-1),g=hi(bt+1,0,Ot-1);for(;u[p]==null&&p>0;)p--;for(;u[g]==null&&g<Ot-1;)g++;return[p,g]}function lh(){if(Ot>0){let u=k.some(p=>p._focus)&&jt!=xn.alpha;u&&(m.globalAlpha=jt=xn.alpha),k.forEach(
(p,g)=>{if(g>0&&p.show&&(oc(g,!1),oc(g,!0),p._paths==null)){let b=jt;jt!=p.alpha&&(m.globalAlpha=jt=p.alpha);let w=s==2?[0,t[g][0].length-1]:rh(t[g]);p._paths=p.paths(o,g,w[0],w[1]),jt!=b&&(m.globalAlpha=
jt=b)}}),k.forEach((p,g)=>{if(g>0&&p.show){let b=jt;jt!=p.alpha&&(m.globalAlpha=jt=p.alpha),p._paths!=null&&sc(g,!1);{let w=p._paths!=null?p._paths.gaps:null,y=p.points.show(o,g,gt,bt,w),T=p.points.filter(
o,g,y,w);(y||T)&&(p.points._paths=p.points.paths(o,g,gt,bt,T),sc(g,!0))}jt!=b&&(m.globalAlpha=jt=b),yt("drawSeries",g)}}),u&&(m.globalAlpha=jt=1)}}function oc(u,p){let g=p?k[u].points:k[u];g._stroke=g.
stroke(o,u),g._fill=g.fill(o,u)}function sc(u,p){let g=p?k[u].points:k[u],{stroke:b,fill:w,clip:y,flags:T,_stroke:C=g._stroke,_fill:R=g._fill,_width:q=g.width}=g._paths;q=Be(q*Ae,3);let I=null,z=q%2/2;
p&&R==null&&(R=q>0?"#fff":C);let se=g.pxAlign==1&&z>0;if(se&&m.translate(z,z),!p){let Re=Jt-q/2,Ce=sn-q/2,be=Ht+q,ee=mn+q;I=new Path2D,I.rect(Re,Ce,be,ee)}p?Gl(C,q,g.dash,g.cap,R,b,w,T,y):ah(u,C,q,g.dash,
g.cap,R,b,w,T,I,y),se&&m.translate(-z,-z)}function ah(u,p,g,b,w,y,T,C,R,q,I){let z=!1;R!=0&&V.forEach((se,Re)=>{if(se.series[0]==u){let Ce=k[se.series[1]],be=t[se.series[1]],ee=(Ce._paths||mr).band;po(
ee)&&(ee=se.dir==1?ee[0]:ee[1]);let J,Ue=null;Ce.show&&ee&&bb(be,gt,bt)?(Ue=se.fill(o,Re)||y,J=Ce._paths.clip):ee=null,Gl(p,g,b,w,Ue,T,C,R,q,I,J,ee),z=!0}}),z||Gl(p,g,b,w,y,T,C,R,q,I)}let rc=Ss|bi;function Gl(u,p,g,b,w,y,T,C,R,q,I,z){
ec(u,p,g,b,w),(R||q||z)&&(m.save(),R&&m.clip(R),q&&m.clip(q)),z?(C&rc)==rc?(m.clip(z),I&&m.clip(I),vr(w,T),yr(u,y,p)):C&bi?(vr(w,T),m.clip(z),yr(u,y,p)):C&Ss&&(m.save(),m.clip(z),I&&m.clip(I),vr(w,T),
m.restore(),yr(u,y,p)):(vr(w,T),yr(u,y,p)),(R||q||z)&&m.restore()}function yr(u,p,g){g>0&&(p instanceof Map?p.forEach((b,w)=>{m.strokeStyle=wr=w,m.stroke(b)}):p!=null&&u&&m.stroke(p))}function vr(u,p){
p instanceof Map?p.forEach((g,b)=>{m.fillStyle=Zo=b,m.fill(g)}):p!=null&&u&&m.fill(p)}function ih(u,p,g,b){let w=P[u],y;if(b<=0)y=[0,0];else{let T=w._space=w.space(o,u,p,g,b),C=w._incrs=w.incrs(o,u,p,
g,b,T);y=I0(p,g,C,b,T)}return w._found=y}function Ql(u,p,g,b,w,y,T,C,R,q){let I=T%2/2;x==1&&m.translate(I,I),ec(C,T,R,q,C),m.beginPath();let z,se,Re,Ce,be=w+(b==0||b==3?-y:y);g==0?(se=w,Ce=be):(z=w,Re=
be);for(let ee=0;ee<u.length;ee++)p[ee]!=null&&(g==0?z=Re=u[ee]:se=Ce=u[ee],m.moveTo(z,se),m.lineTo(Re,Ce));m.stroke(),x==1&&m.translate(-I,-I)}function ch(u){let p=!0;return P.forEach((g,b)=>{if(!g.show)
return;let w=S[g.scale];if(w.min==null){g._show&&(p=!1,g._show=!1,Xo(!1));return}else g._show||(p=!1,g._show=!0,Xo(!1));let y=g.side,T=y%2,{min:C,max:R}=w,[q,I]=ih(b,C,R,T==0?de:W);if(I==0)return;let z=w.
distr==2,se=g._splits=g.splits(o,b,C,R,q,I,z),Re=w.distr==2?se.map(J=>hn[J]):se,Ce=w.distr==2?hn[se[1]]-hn[se[0]]:q,be=g._values=g.values(o,g.filter(o,Re,b,I,Ce),b,I,Ce);g._rotate=y==2?g.rotate(o,be,b,
I):0;let ee=g._size;g._size=dn(g.size(o,be,b,u)),ee!=null&&g._size!=ee&&(p=!1)}),p}function uh(u){let p=!0;return Zi.forEach((g,b)=>{let w=g(o,b,yo,u);w!=Xn[b]&&(p=!1),Xn[b]=w}),p}function fh(){for(let u=0;u<
P.length;u++){let p=P[u];if(!p.show||!p._show)continue;let g=p.side,b=g%2,w,y,T=p.stroke(o,u),C=g==0||g==3?-1:1,[R,q]=p._found;if(p.label!=null){let Ft=p.labelGap*C,Kt=ht((p._lpos+Ft)*Ae);tc(p.labelFont[0],
T,"center",g==2?"top":nd),m.save(),b==1?(w=y=0,m.translate(Kt,ht(sn+mn/2)),m.rotate((g==3?-hl:hl)/2)):(w=ht(Jt+Ht/2),y=Kt);let xo=Vd(p.label)?p.label(o,u,R,q):p.label;m.fillText(xo,w,y),m.restore()}if(q==
0)continue;let I=S[p.scale],z=b==0?Ht:mn,se=b==0?Jt:sn,Re=p._splits,Ce=I.distr==2?Re.map(Ft=>hn[Ft]):Re,be=I.distr==2?hn[Re[1]]-hn[Re[0]]:R,ee=p.ticks,J=p.border,Ue=ee.show?ee.size:0,it=ht(Ue*Ae),vt=ht(
(p.alignTo==2?p._size-Ue-p.gap:p.gap)*Ae),De=p._rotate*-hl/180,ct=v(p._pos*Ae),Gt=(it+vt)*C,Lt=ct+Gt;y=b==0?Lt:0,w=b==1?Lt:0;let an=p.font[0],$n=p.align==1?_s:p.align==2?si:De>0?_s:De<0?si:b==0?"cente\
r":g==3?si:_s,On=De||b==1?"middle":g==2?"top":nd;tc(an,T,$n,On);let Qt=p.font[1]*p.lineGap,cn=Re.map(Ft=>v(i(Ft,I,z,se))),gn=p._values;for(let Ft=0;Ft<gn.length;Ft++){let Kt=gn[Ft];if(Kt!=null){b==0?w=
cn[Ft]:y=cn[Ft],Kt=""+Kt;let xo=Kt.indexOf(`
`)==-1?[Kt]:Kt.split(/\n/gm);for(let qt=0;qt<xo.length;qt++){let xc=xo[qt];De?(m.save(),m.translate(w,y+qt*Qt),m.rotate(De),m.fillText(xc,0,0),m.restore()):m.fillText(xc,w,y+qt*Qt)}}}ee.show&&Ql(cn,ee.
filter(o,Ce,u,q,be),b,g,ct,it,Be(ee.width*Ae,3),ee.stroke(o,u),ee.dash,ee.cap);let Mn=p.grid;Mn.show&&Ql(cn,Mn.filter(o,Ce,u,q,be),b,b==0?2:1,b==0?sn:Jt,b==0?mn:Ht,Be(Mn.width*Ae,3),Mn.stroke(o,u),Mn.
dash,Mn.cap),J.show&&Ql([ct],[1],b==0?1:0,b==0?1:2,b==1?sn:Jt,b==1?mn:Ht,Be(J.width*Ae,3),J.stroke(o,u),J.dash,J.cap)}yt("drawAxes")}function Xo(u){k.forEach((p,g)=>{g>0&&(p._paths=null,u&&(s==1?(p.min=
null,p.max=null):p.facets.forEach(b=>{b.min=null,b.max=null})))})}let kr=!1,Kl=!1,Ds=[];function dh(){Kl=!1;for(let u=0;u<Ds.length;u++)yt(...Ds[u]);Ds.length=0}function es(){kr||(Rb(lc),kr=!0)}function ph(u,p=!1){
kr=!0,Kl=p,u(o),lc(),p&&Ds.length>0&&queueMicrotask(dh)}o.batch=ph;function lc(){if(ql&&(sh(),ql=!1),Jo&&(Ym(),Jo=!1),gr){if(Qe(h,_s,He),Qe(h,"top",mt),Qe(h,ur,de),Qe(h,fr,W),Qe(_,_s,He),Qe(_,"top",mt),
Qe(_,ur,de),Qe(_,fr,W),Qe($,ur,qn),Qe($,fr,$o),d.width=ht(qn*Ae),d.height=ht($o*Ae),P.forEach(({_el:u,_show:p,_size:g,_pos:b,side:w})=>{if(u!=null)if(p){let y=w===3||w===0?g:0,T=w%2==1;Qe(u,T?"left":"\
top",b-y),Qe(u,T?"width":"height",g),Qe(u,T?"top":"left",T?mt:He),Qe(u,T?"height":"width",T?W:de),pi(u,Io)}else en(u,Io)}),wr=Zo=Wl=Hl=jl=zl=Vl=Ul=Bl=null,jt=1,Bs(!0),He!=Uo||mt!=go||de!=kn||W!=bo){Xo(
!1);let u=de/kn,p=W/bo;if(Nt&&!_o&&U.left>=0){U.left*=u,U.top*=p,ts&&An(ts,ht(U.left),0,de,W),ns&&An(ns,0,ht(U.top),de,W);for(let g=0;g<ln.length;g++){let b=ln[g];b!=null&&(Ko[g]*=u,Yo[g]*=p,An(b,dn(Ko[g]),
dn(Yo[g]),de,W))}}if(Ve.show&&!br&&Ve.left>=0&&Ve.width>0){Ve.left*=u,Ve.width*=u,Ve.top*=p,Ve.height*=p;for(let g in na)Qe(rs,g,Ve[g])}Uo=He,go=mt,kn=de,bo=W}yt("setSize"),gr=!1}qn>0&&$o>0&&(m.clearRect(
0,0,d.width,d.height),yt("drawClear"),Y.forEach(u=>u()),yt("draw")),Ve.show&&br&&(xr(Ve),br=!1),Nt&&_o&&(ko(null,!0,!1),_o=!1),he.show&&he.live&&rn&&(ea(),rn=!1),c||(c=!0,o.status=1,yt("ready")),qs=!1,
kr=!1}o.redraw=(u,p)=>{Jo=p||!1,u!==!1?to(F,N.min,N.max):es()};function Yl(u,p){let g=S[u];if(g.from==null){if(Ot==0){let b=g.range(o,p.min,p.max,u);p.min=b[0],p.max=b[1]}if(p.min>p.max){let b=p.min;p.
min=p.max,p.max=b}if(Ot>1&&p.min!=null&&p.max!=null&&p.max-p.min<1e-16)return;u==F&&g.distr==2&&Ot>0&&(p.min=wn(p.min,t[0]),p.max=wn(p.max,t[0]),p.min==p.max&&p.max++),K[u]=p,ql=!0,es()}}o.setScale=Yl;
let Zl,Xl,ts,ns,ac,ic,os,ss,cc,uc,ze,Ze,eo=!1,Mt=U.drag,_t=Mt.x,wt=Mt.y;Nt&&(U.x&&(Zl=fn(nb,_)),U.y&&(Xl=fn(ob,_)),N.ori==0?(ts=Zl,ns=Xl):(ts=Xl,ns=Zl),ze=U.left,Ze=U.top);let Ve=o.select=dt({show:!0,
over:!0,left:0,width:0,top:0,height:0},e.select),rs=Ve.show?fn(tb,Ve.over?_:h):null;function xr(u,p){if(Ve.show){for(let g in u)Ve[g]=u[g],g in na&&Qe(rs,g,u[g]);p!==!1&&yt("setSelect")}}o.setSelect=xr;
function mh(u){if(k[u].show)pt&&pi(nt[u],Io);else if(pt&&en(nt[u],Io),Nt){let g=Qo?ln[0]:ln[u];g!=null&&An(g,-10,-10,de,W)}}function to(u,p,g){Yl(u,{min:p,max:g})}function Sn(u,p,g,b){p.focus!=null&&_h(
u),p.show!=null&&k.forEach((w,y)=>{y>0&&(u==y||u==null)&&(w.show=p.show,mh(y),s==2?(to(w.facets[0].scale,null,null),to(w.facets[1].scale,null,null)):to(w.scale,null,null),es())}),g!==!1&&yt("setSeries",
u,p),b&&Hs("setSeries",o,u,p)}o.setSeries=Sn;function hh(u,p){dt(V[u],p)}function $h(u,p){u.fill=ve(u.fill||null),u.dir=Ee(u.dir,-1),p=p??V.length,V.splice(p,0,u)}function gh(u){u==null?V.length=0:V.splice(
u,1)}o.addBand=$h,o.setBand=hh,o.delBand=gh;function bh(u,p){k[u].alpha=p,Nt&&ln[u]!=null&&(ln[u].style.opacity=p),pt&&nt[u]&&(nt[u].style.opacity=p)}let Dn,no,vo,ls={focus:!0};function _h(u){if(u!=vo){
let p=u==null,g=xn.alpha!=1;k.forEach((b,w)=>{if(s==1||w>0){let y=p||w==0||w==u;b._focus=p?null:y,g&&bh(w,y?1:xn.alpha)}}),vo=u,g&&es()}}pt&&Go&&At(ld,Le,u=>{U._lock||(wo(u),vo!=null&&Sn(null,ls,!0,ft.
setSeries))});function Tn(u,p,g){let b=S[p];g&&(u=u/Ae-(b.ori==1?mt:He));let w=de;b.ori==1&&(w=W,u=w-u),b.dir==-1&&(u=w-u);let y=b._min,T=b._max,C=u/w,R=y+(T-y)*C,q=b.distr;return q==3?vs(10,R):q==4?wb(
R,b.asinh):q==100?b.bwd(R):R}function wh(u,p){let g=Tn(u,F,p);return wn(g,t[0],gt,bt)}o.valToIdx=u=>wn(u,t[0]),o.posToIdx=wh,o.posToVal=Tn,o.valToPos=(u,p,g)=>S[p].ori==0?r(u,S[p],g?Ht:de,g?Jt:0):a(u,
S[p],g?mn:W,g?sn:0),o.setCursor=(u,p,g)=>{ze=u.left,Ze=u.top,ko(null,p,g)};function fc(u,p){Qe(rs,_s,Ve.left=u),Qe(rs,ur,Ve.width=p)}function dc(u,p){Qe(rs,"top",Ve.top=u),Qe(rs,fr,Ve.height=p)}let Is=N.
ori==0?fc:dc,Ws=N.ori==1?fc:dc;function yh(){if(pt&&he.live)for(let u=s==2?1:0;u<k.length;u++){if(u==0&&on)continue;let p=he.values[u],g=0;for(let b in p)vn[u][g++].firstChild.nodeValue=p[b]}}function ea(u,p){
if(u!=null&&(u.idxs?u.idxs.forEach((g,b)=>{qe[b]=g}):xb(u.idx)||qe.fill(u.idx),he.idx=qe[0]),pt&&he.live){for(let g=0;g<k.length;g++)(g>0||s==1&&!on)&&vh(g,qe[g]);yh()}rn=!1,p!==!1&&yt("setLegend")}o.
setLegend=ea;function vh(u,p){let g=k[u],b=u==0&&X==2?hn:t[u],w;on?w=g.values(o,u,p)??Zn:(w=g.value(o,p==null?null:b[p],u,p),w=w==null?Zn:{_:w}),he.values[u]=w}function ko(u,p,g){cc=ze,uc=Ze,[ze,Ze]=U.
move(o,ze,Ze),U.left=ze,U.top=Ze,Nt&&(ts&&An(ts,ht(ze),0,de,W),ns&&An(ns,0,ht(Ze),de,W));let b,w=gt>bt;Dn=We,no=null;let y=N.ori==0?de:W,T=N.ori==1?de:W;if(ze<0||Ot==0||w){b=U.idx=null;for(let C=0;C<k.
length;C++){let R=ln[C];R!=null&&An(R,-10,-10,de,W)}Go&&Sn(null,ls,!0,u==null&&ft.setSeries),he.live&&(qe.fill(b),rn=!0)}else{let C,R,q;s==1&&(C=N.ori==0?ze:Ze,R=Tn(C,F),b=U.idx=wn(R,t[0],gt,bt),q=D(t[0][b],
N,y,0));let I=-10,z=-10,se=0,Re=0,Ce=!0,be="",ee="";for(let J=s==2?1:0;J<k.length;J++){let Ue=k[J],it=qe[J],vt=it==null?null:s==1?t[J][it]:t[J][1][it],De=U.dataIdx(o,J,b,R),ct=De==null?null:s==1?t[J][De]:
t[J][1][De];if(rn=rn||ct!=vt||De!=it,qe[J]=De,J>0&&Ue.show){let Gt=De==null?-10:De==b?q:D(s==1?t[0][De]:t[J][0][De],N,y,0),Lt=ct==null?-10:te(ct,s==1?S[Ue.scale]:S[Ue.facets[1].scale],T,0);if(Go&&ct!=
null){let an=N.ori==1?ze:Ze,$n=$t(xn.dist(o,J,De,Lt,an));if($n<Dn){let On=xn.bias;if(On!=0){let Qt=Tn(an,Ue.scale),cn=ct>=0?1:-1,gn=Qt>=0?1:-1;gn==cn&&(gn==1?On==1?ct>=Qt:ct<=Qt:On==1?ct<=Qt:ct>=Qt)&&
(Dn=$n,no=J)}else Dn=$n,no=J}}if(rn||Qo){let an,$n;N.ori==0?(an=Gt,$n=Lt):(an=Lt,$n=Gt);let On,Qt,cn,gn,Mn,Ft,Kt=!0,xo=Ct.bbox;if(xo!=null){Kt=!1;let qt=xo(o,J);cn=qt.left,gn=qt.top,On=qt.width,Qt=qt.
height}else cn=an,gn=$n,On=Qt=Ct.size(o,J);if(Ft=Ct.fill(o,J),Mn=Ct.stroke(o,J),Qo)J==no&&Dn<=xn.prox&&(I=cn,z=gn,se=On,Re=Qt,Ce=Kt,be=Ft,ee=Mn);else{let qt=ln[J];qt!=null&&(Ko[J]=cn,Yo[J]=gn,pd(qt,On,
Qt,Kt),fd(qt,Ft,Mn),An(qt,dn(cn),dn(gn),de,W))}}}}if(Qo){let J=xn.prox,Ue=vo==null?Dn<=J:Dn>J||no!=vo;if(rn||Ue){let it=ln[0];it!=null&&(Ko[0]=I,Yo[0]=z,pd(it,se,Re,Ce),fd(it,be,ee),An(it,dn(I),dn(z),
de,W))}}}if(Ve.show&&eo)if(u!=null){let[C,R]=ft.scales,[q,I]=ft.match,[z,se]=u.cursor.sync.scales,Re=u.cursor.drag;if(_t=Re._x,wt=Re._y,_t||wt){let{left:Ce,top:be,width:ee,height:J}=u.select,Ue=u.scales[z].
ori,it=u.posToVal,vt,De,ct,Gt,Lt,an=C!=null&&q(C,z),$n=R!=null&&I(R,se);an&&_t?(Ue==0?(vt=Ce,De=ee):(vt=be,De=J),ct=S[C],Gt=D(it(vt,z),ct,y,0),Lt=D(it(vt+De,z),ct,y,0),Is(yn(Gt,Lt),$t(Lt-Gt))):Is(0,y),
$n&&wt?(Ue==1?(vt=Ce,De=ee):(vt=be,De=J),ct=S[R],Gt=te(it(vt,se),ct,T,0),Lt=te(it(vt+De,se),ct,T,0),Ws(yn(Gt,Lt),$t(Lt-Gt))):Ws(0,T)}else oa()}else{let C=$t(cc-ac),R=$t(uc-ic);if(N.ori==1){let se=C;C=
R,R=se}_t=Mt.x&&C>=Mt.dist,wt=Mt.y&&R>=Mt.dist;let q=Mt.uni;q!=null?_t&&wt&&(_t=C>=q,wt=R>=q,!_t&&!wt&&(R>C?wt=!0:_t=!0)):Mt.x&&Mt.y&&(_t||wt)&&(_t=wt=!0);let I,z;_t&&(N.ori==0?(I=os,z=ze):(I=ss,z=Ze),
Is(yn(I,z),$t(z-I)),wt||Ws(0,T)),wt&&(N.ori==1?(I=os,z=ze):(I=ss,z=Ze),Ws(yn(I,z),$t(z-I)),_t||Is(0,y)),!_t&&!wt&&(Is(0,0),Ws(0,0))}if(Mt._x=_t,Mt._y=wt,u==null){if(g){if(kc!=null){let[C,R]=ft.scales;
ft.values[0]=C!=null?Tn(N.ori==0?ze:Ze,C):null,ft.values[1]=R!=null?Tn(N.ori==1?ze:Ze,R):null}Hs(ri,o,ze,Ze,de,W,b)}if(Go){let C=g&&ft.setSeries,R=xn.prox;vo==null?Dn<=R&&Sn(no,ls,!0,C):Dn>R?Sn(null,ls,
!0,C):no!=vo&&Sn(no,ls,!0,C)}}rn&&(he.idx=b,ea()),p!==!1&&yt("setCursor")}let oo=null;Object.defineProperty(o,"rect",{get(){return oo==null&&Bs(!1),oo}});function Bs(u=!1){u?oo=null:(oo=_.getBoundingClientRect(),
yt("syncRect",oo))}function pc(u,p,g,b,w,y,T){U._lock||eo&&u!=null&&u.movementX==0&&u.movementY==0||(ta(u,p,g,b,w,y,T,!1,u!=null),u!=null?ko(null,!0,!0):ko(p,!0,!1))}function ta(u,p,g,b,w,y,T,C,R){if(oo==
null&&Bs(!1),wo(u),u!=null)g=u.clientX-oo.left,b=u.clientY-oo.top;else{if(g<0||b<0){ze=-10,Ze=-10;return}let[q,I]=ft.scales,z=p.cursor.sync,[se,Re]=z.values,[Ce,be]=z.scales,[ee,J]=ft.match,Ue=p.axes[0].
side%2==1,it=N.ori==0?de:W,vt=N.ori==1?de:W,De=Ue?y:w,ct=Ue?w:y,Gt=Ue?b:g,Lt=Ue?g:b;if(Ce!=null?g=ee(q,Ce)?i(se,S[q],it,0):-10:g=it*(Gt/De),be!=null?b=J(I,be)?i(Re,S[I],vt,0):-10:b=vt*(Lt/ct),N.ori==1){
let an=g;g=b,b=an}}R&&(p==null||p.cursor.event.type==ri)&&((g<=1||g>=de-1)&&(g=qo(g,de)),(b<=1||b>=W-1)&&(b=qo(b,W))),C?(ac=g,ic=b,[os,ss]=U.move(o,g,b)):(ze=g,Ze=b)}let na={width:0,height:0,left:0,top:0};
function oa(){xr(na,!1)}let mc,hc,$c,gc;function bc(u,p,g,b,w,y,T){eo=!0,_t=wt=Mt._x=Mt._y=!1,ta(u,p,g,b,w,y,T,!0,!1),u!=null&&(At(li,fi,_c,!1),Hs(sd,o,os,ss,de,W,null));let{left:C,top:R,width:q,height:I}=Ve;
mc=C,hc=R,$c=q,gc=I}function _c(u,p,g,b,w,y,T){eo=Mt._x=Mt._y=!1,ta(u,p,g,b,w,y,T,!1,!0);let{left:C,top:R,width:q,height:I}=Ve,z=q>0||I>0,se=mc!=C||hc!=R||$c!=q||gc!=I;if(z&&se&&xr(Ve),Mt.setScale&&z&&
se){let Re=C,Ce=q,be=R,ee=I;if(N.ori==1&&(Re=R,Ce=I,be=C,ee=q),_t&&to(F,Tn(Re,F),Tn(Re+Ce,F)),wt)for(let J in S){let Ue=S[J];J!=F&&Ue.from==null&&Ue.min!=We&&to(J,Tn(be+ee,J),Tn(be,J))}oa()}else U.lock&&
(U._lock=!U._lock,ko(p,!0,u!=null));u!=null&&(Vo(li,fi),Hs(li,o,ze,Ze,de,W,null))}function kh(u,p,g,b,w,y,T){if(U._lock)return;wo(u);let C=eo;if(eo){let R=!0,q=!0,I=10,z,se;N.ori==0?(z=_t,se=wt):(z=wt,
se=_t),z&&se&&(R=ze<=I||ze>=de-I,q=Ze<=I||Ze>=W-I),z&&R&&(ze=ze<os?0:de),se&&q&&(Ze=Ze<ss?0:W),ko(null,!0,!0),eo=!1}ze=-10,Ze=-10,qe.fill(null),ko(null,!0,!0),C&&(eo=C)}function wc(u,p,g,b,w,y,T){U._lock||
(wo(u),Il(),oa(),u!=null&&Hs(ad,o,ze,Ze,de,W,null))}function yc(){P.forEach(W0),Dl(o.width,o.height,!0)}Wo($l,ys,yc);let as={};as.mousedown=bc,as.mousemove=pc,as.mouseup=_c,as.dblclick=wc,as.setSeries=
(u,p,g,b)=>{let w=ft.match[2];g=w(o,p,g),g!=-1&&Sn(g,b,!0,!1)},Nt&&(At(sd,_,bc),At(ri,_,pc),At(rd,_,u=>{wo(u),Bs(!1)}),At(ld,_,kh),At(ad,_,wc),_i.add(o),o.syncRect=Bs);let Sr=o.hooks=e.hooks||{};function yt(u,p,g){
Kl?Ds.push([u,p,g]):u in Sr&&Sr[u].forEach(b=>{b.call(null,o,p,g)})}(e.plugins||[]).forEach(u=>{for(let p in u.hooks)Sr[p]=(Sr[p]||[]).concat(u.hooks[p])});let vc=(u,p,g)=>g,ft=dt({key:null,setSeries:!1,
filters:{pub:bd,sub:bd},scales:[F,k[1]?k[1].scale:null],match:[_d,_d,vc],values:[null,null]},U.sync);ft.match.length==2&&ft.match.push(vc),U.sync=ft;let kc=ft.key,sa=hp(kc);function Hs(u,p,g,b,w,y,T){
ft.filters.pub(u,p,g,b,w,y,T)&&sa.pub(u,p,g,b,w,y,T)}sa.sub(o);function xh(u,p,g,b,w,y,T){ft.filters.sub(u,p,g,b,w,y,T)&&as[u](null,p,g,b,w,y,T)}o.pub=xh;function Sh(){sa.unsub(o),_i.delete(o),ho.clear(),
mi($l,ys,yc),f.remove(),Le?.remove(),yt("destroy")}o.destroy=Sh;function ra(){yt("init",e,t),Xi(t||e.data,!1),K[F]?Yl(F,K[F]):Il(),br=Ve.show&&(Ve.width>0||Ve.height>0),_o=rn=!0,Dl(e.width,e.height)}return k.
forEach(Yi),P.forEach(oh),n?n instanceof HTMLElement?(n.appendChild(f),ra()):n(o,ra):ra(),o}Tt.assign=dt;Tt.fmtNum=Ti;Tt.rangeNum=gl;Tt.rangeLog=wl;Tt.rangeAsinh=xi;Tt.orient=Ho;Tt.pxRatio=Ae;Tt.join=
Eb;Tt.fmtDate=Mi,Tt.tzDate=Hb;Tt.sync=hp;{Tt.addGap=x0,Tt.clipGaps=kl;let e=Tt.paths={points:yp};e.linear=kp,e.stepped=O0,e.bars=M0,e.spline=P0}var Op=150,Cs=[.001,.01,.1,1,10,60,600,3600,21600,86400,604800],Ps=e=>getComputedStyle(document.documentElement).getPropertyValue(`--${e}`).trim();function Ln(e){let{title:t,times:n,lines:o,format:s,log:r}=e,
a=pe(null),i=pe(void 0),c=pe(e),[f,d]=B(null);c.current=e,xe(()=>{let $=a.current,h=new Tt({...B0(()=>c.current,d),width:$.clientWidth,height:Op},[[]],$);i.current=h;let _=new ResizeObserver(()=>h.setSize(
{width:$.clientWidth,height:Op})),x=()=>h.redraw(!1,!0);return _.observe($),addEventListener("theme",x),document.fonts.ready.then(x),()=>{_.disconnect(),removeEventListener("theme",x),h.destroy()}},[]),
xe(()=>{let $=o.map(({values:h})=>r?h.map(_=>_===null?_:Math.max(_,Cs[0])):h);i.current?.setData([n,...$])},[n]);let m=({values:$})=>(f===null?$.findLast(h=>h!==null):$[f])??null;return l`<section class="card plot">
		<header>
			<h2>${t}</h2>
			<div class="aside">${f!==null&&n[f]?Se(n[f]):Dr()}</div>
		</header>
		<div class="legend">
			${o.map($=>l`
				<span class="key ${$.colour}">${$.label} <b>${s(m($))}</b></span>
			`)}
		</div>
		<div class="canvas" ref=${a} role="img" aria-label="${t}, over time"></div>
	</section>`}function B0(e,t){let{lines:n,log:o,tick:s}=e(),r={stroke:()=>Ps("muted"),font:"11px Inter, sans-serif",ticks:{show:!1}};return{legend:{show:!1},padding:[12,16,0,0],cursor:{y:!1,drag:{x:!1},
sync:{key:"time"},points:{size:6}},scales:{y:o?{distr:3,range:(i,c,f)=>{let d=Math.min(Cs.findLastIndex($=>$<=(c??.01)),Cs.length-2),m=Cs.find(($,h)=>h>d&&$>=(f??1))??f;return[Cs[Math.max(d,0)],m]}}:{
range:(i,c,f)=>[0,Math.max((f??0)*1.1,4)]}},axes:[{...r,size:26,space:70,grid:{show:!1},values:(i,c,f,d,m)=>c.map($=>m>=86400||Gs($)==="00:00"?ou($):Gs($))},{...r,size:60,space:28,grid:{stroke:()=>Ps(
"line"),width:1},values:(i,c)=>c.map(f=>f===null?"":s(f)),...o&&{splits:(i,c,f,d)=>Cs.filter(m=>m>=f&&m<=d),filter:(i,c)=>c}}],series:[{},...n.map(i=>({width:1.5,stroke:()=>Ps(i.colour),dash:i.dashed?
[4,4]:void 0,fill:i.filled?()=>`${Ps(i.colour)}1f`:void 0,points:{show:!1,size:3,fill:()=>Ps(i.colour),filter:H0}}))],hooks:{setCursor:[i=>t(i.cursor.idx??null)],draw:[i=>j0(i,e().marks)]}}}function H0(e,t){
let n=Array.from(e.data[t]??[]);return n.flatMap((o,s)=>o!==null&&(n[s-1]??n[s+1]??null)===null?[s]:[])}function j0(e,t){let{ctx:n,bbox:o}=e,s=Tt.pxRatio;n.save(),n.strokeStyle=n.fillStyle=Ps("muted"),
n.lineWidth=s,n.font=`${10*s}px Inter, sans-serif`,n.textAlign="center",n.textBaseline="bottom",n.setLineDash([2*s,3*s]);let r=-1/0;for(let{at:a,kind:i}of t){let c=Math.min(Math.round(e.valToPos(a,"x",
!0)),o.left+o.width);if(!(c>=o.left))continue;n.beginPath(),n.moveTo(c,o.top),n.lineTo(c,o.top+o.height),n.stroke();let f=Math.max(c,o.left+14*s);f-r>40*s&&n.fillText(i,r=f,o.top)}n.restore()}var Mp=[["hour","Hour"],["day","Day"],["week","Week"]];function Qn(e){return Mp.some(([t])=>t===e.range)?e.range:"hour"}function Kn({range:e}){return l`<${En} label="Time range" options=${Mp} param="range" value=${e} />`}
function Es(e,t){return j(ae("history",{range:e,...t}),e==="hour"?Te*2:lt)}function Ol(e,t){if(!e)return null;let n=e[t].slice(-1-Math.ceil(60/e.step),-1).filter(o=>o!==null);return n.length?n.reduce(
(o,s)=>o+s)*60/(n.length*e.step):null}var z0=30;function Li(e,t){return Math.max(Math.min(e.findIndex(n=>n!==null)-1,t-z0),0)}function Fi({from:e,step:t},n){let o=st()-(e+(n.length-1)*t),s=n.length-+(o<
30),r=Li(n,s),a=c=>(c??[]).slice(r,s),i=c=>a(c.map((f,d)=>f===null?f:f*60/(d===c.length-1?Math.min(o,t):t)));return{times:a(n).map((c,f)=>e+(r+f)*t),cut:a,perMinute:i}}function Cp(e){let{times:t,cut:n,
perMinute:o}=Fi(e,e.pushed);return{times:t,pushed:o(e.pushed),done:o(e.done),failed:o(e.failed),postponed:o(e.postponed),waiting:n(e.waiting),wait_p50:n(e.wait_p50),wait_p95:n(e.wait_p95),run_p50:n(e.
run_p50),run_p95:n(e.run_p95)}}function Rs({history:e,backlog:t=!0}){let{data:n}=e,o=je(()=>n&&Cp(n),[n]);if(!n||!o)return l`<div class="plots absent"><${ne} of=${e} /></div>`;if(!n.tracked)return l`<${L}>
			<${oe} title="No history">
				Nothing has happened here lately, or it is not among the 200 busiest, which have a history of their own.
			<//>
		<//>`;let s={times:o.times,marks:n.marks,format:et,tick:Wn},r=[{label:"Pushed",colour:"faint",values:o.pushed},{label:"Completed",colour:"accent",values:o.done,filled:!0},{label:"Failed",colour:"bad",
values:o.failed},...o.postponed.some(Boolean)?[{label:"Postponed",colour:"warn",values:o.postponed}]:[]],a=[{label:"Ready",colour:"accent",values:o.waiting,filled:!0}];return l`<div class="plots">
		<${Ln} key=${r.length} ...${s} title="Jobs a minute" lines=${r} />
		${t&&l`<${Ln} ...${s} title="Ready jobs" lines=${a} />`}
	</div>`}function Ns({history:{data:e}}){let t=je(()=>e&&Cp(e),[e]);if(!e?.tracked||!t)return null;let n={times:t.times,marks:e.marks,format:re,tick:re,log:!0},o=(s,r)=>[{label:"p95",colour:"faint",values:r},
{label:"Median",colour:"accent",values:s}];return l`<div class="plots">
		<${Ln} ...${n} title="Wait time" lines=${o(t.wait_p50,t.wait_p95)} />
		<${Ln} ...${n} title="Run time" lines=${o(t.run_p50,t.run_p95)} />
	</div>`}var qi=["concurrency","rate","group_concurrency","group_rate"],Pp=e=>e.endsWith("rate");function Ep(e,t){let n=e[t];return n?typeof n=="string"?n:`${M(n)} at a time${t==="group_concurrency"&&n===1?", \
in order":""}`:"no limit"}function Rp({queue:e}){let{limits:t,configured_limits:n,override_until:o}=e,s=qi.filter(i=>t[i]||n[i]);if(s.length===0&&!o)return null;let r=s.map(i=>[nr(i),l`<div class="limit">
		<b>${Ep(t,i)}</b>
		${t[i]!==n[i]&&l`<span class="muted">in place of ${Ep(n,i)}</span>`}
		${e.waits_for===i&&l`<${ue} tone="accent">Reached<//>`}
	</div>`]);return l`<${L} title="Limits" aside="for the whole cluster">
		<${Zt} rows=${r} />
		${o&&l`<footer>
			<span>The override ends <${fe} at=${o} /></span>
			<${tt} verb="End override" act=${async()=>(await we("DELETE",ie("queues",e.queue,"limits")),{text:`The configured limits of ${e.queue} apply again.`})} style="small" />
		</footer>`}
	<//>`}function Np({queue:{queue:e,limits:t,configured_limits:n}}){let o=async r=>{let a=qi.filter(c=>r[c]!=="").map(c=>[c,Pp(c)?r[c].replace(/^0$/,""):Number(r[c])]),i=Number(r.for);return await we("\
POST",ie("queues",e,"limits"),{for:i,...Object.fromEntries(a)}),`The limits of ${e} are changed for ${Ne(i)}.`},s=qi.map(r=>l`<${Un} label=${nr(r)}>
		<input name=${r} autocomplete="off" placeholder=${n[r]||"no limit"}
			...${Pp(r)?{}:{type:"number",min:0}}
			defaultValue=${t[r]===n[r]?"":String(t[r]||0)} />
	<//>`);return l`<${co} label="Limit…" of=${e} title="Override the limits of ${e}" verb="Override"
			act=${o}>
		<p>
			An empty field stays as configured, and 0 lifts a limit.
			Write a rate as <code>10/s</code>, <code>5/10s</code> or <code>100/m burst 20</code>.
		</p>
		<div class="fields">${s}</div>
		<${ir} />
	<//>`}function Ap({queue:e}){return l`<${co} label="Pause for…" of=${e} title="Pause ${e} for a time" verb="Pause" act=${async n=>(await we("POST",ie("queues",e,"pause"),{for:Number(n.for)}),`Pause\
d ${e} for ${Ne(Number(n.for))}.`)}>
		<p>What runs now will finish. The queue resumes by itself.</p>
		<${ir} />
	<//>`}function Lp({queue:{paused:e,paused_until:t,held_until:n}}){if(e&&!t)return null;let o=t&&n&&Date.parse(n)>Date.parse(t)?n:t??n;return o&&l`<span class="muted">resumes <${fe} at=${o} /></span>`}var V0=10;function Ml({pending:e,delayed:t,reserved:n,failed:o,completed:s}){return{ready:e,delayed:t,reserved:n,failed:o,completed:s}}function Fp({params:e,overview:t}){let n=[["load","Fullest"],["wa\
it","Oldest wait"],["name","A to Z"]],o=n.some(([f])=>f===e.order)?e.order:"load",s=Pt(e),r=j(ae("queues",{match:e.match,order:o,limit:at,offset:s||""}),$e),a=j("history/queues?range=hour",lt),{data:i}=r,
c=e.match?l`<${oe} title="No queue has such a name">Try a shorter part of it.<//>`:l`<${Di} />`;return l`<${ge} title="Queues">
			<${St} label="Find a queue" value=${e.match} />
			<${En} label="Order" param="order" value=${o} options=${n} />
		<//>
		<${L}>
			${!i&&l`<${ne} of=${r} />`}
			${i?.total===0&&c}
			${!!i?.total&&l`
				<${Ii} queues=${i.queues} unserved=${t.unserved} hour=${a.data}
					byWait=${o==="wait"} />
				<${Et} from=${s} total=${i.total} />
			`}
		<//>`}function Di(){return l`<${oe} title="No queues yet">
		Add a <code>[[worker]]</code> with its queues to pogod.toml, or a <code>[queue.NAME]</code> for remote workers.
		Then push a job.
	<//>`}function Cl({queue:e,unserved:t}){if(e.paused)return l`<${ue} tone="warn">Paused<//>`;if(t.includes(e.queue))return l`<${ue} tone="bad">No worker<//>`;if(e.held_until)return l`<${ue} tone="warn">Held<//>`;
let n=e.waits_for;return n&&l`<span class="badge accent" title="Its jobs wait for ${gs(n)}">
		${el(n)}
	</span>`}var qp=e=>e.paused||!!e.held_until;function Ii({queues:e,unserved:t,hour:n,brief:o,byWait:s}){let r=new Map(n?.rows.map(m=>[m.queue,m])),a=ni(),i=m=>{let $=a(m);return!$||!m.waiting_since||st()-
E(m.waiting_since)<V0?null:l`<p class="remark muted">Backlog ${oi($)}</p>`},c=(m,$,h)=>({title:m,style:`number w6 ${h}`,cell:_=>l`<${jn} n=${Ml(_)[$]} href=${A("jobs",{queue:_.queue,state:$})}
			label="${m.toLowerCase()} in ${_.queue}" tone=${$==="failed"?"bad":void 0} />`}),f=m=>{let $=r.get(m.queue);return $&&n?.seconds?et($.done*60/n.seconds):ce},d=[{title:"Queue",cell:m=>l`<div class="with-badge">
				<a class="row" href=${A("queue",{name:m.queue})}>${m.queue}</a>
				<${Cl} queue=${m} unserved=${t} />
			</div>${i(m)}`},c("Ready","ready",""),!o&&c("Delayed","delayed","medium"),!o&&c(xt.reserved,"reserved","medium"),c("Failed","failed",s?"small":""),{title:"Oldest wait",style:`number w7 ${s?"":"smal\
l"}`,cell:m=>m.waiting_since?rt(m.waiting_since):l`<span class="faint">${ce}</span>`},!o&&{title:"Completed/min",style:"number w8 large",cell:f},!o&&{title:"Run p95",style:"number w7 large",cell:m=>re(
r.get(m.queue)?.run_p95??null)},!o&&Xe()&&{title:"Actions",style:"buttons w7 medium",cell:m=>l`<${Ks} kind="queues" name=${m.queue} paused=${qp(m)} style="small" />`}];return l`<${ye} label="Queues" columns=${d} rows=${e}
		id=${m=>m.queue} />`}function Dp({params:e,overview:t}){let{name:n=""}=e,o=j(ie("queues",n),$e),s=Qn(e),r=Es(s,{queue:n}),a=uo({queue:n}),{data:i}=o,c=i&&l`
		<${Cl} queue=${i} unserved=${t.unserved} /><${Lp} queue=${i} />
	`,f=l`<${ge} title=${n} above=${["Queues",A("queues")]} badge=${c}>
		${i&&l`
			<${Ks} kind="queues" name=${n} paused=${qp(i)} />
			<${Ap} queue=${n} /><${Np} queue=${i} />
			<${Kn} range=${s} />
		`}
	<//>`;if(!i)return l`${f}<${ne} of=${o} />`;let d=$=>({value:M(Ml(i)[$]),href:A("jobs",{queue:n,state:$})}),m=i.waits_for?/pause|hold/.test(i.waits_for)?"a resume":"a limit":"a process";return l`${f}
		<div class="figures">
			<${Pe} label="Ready" ...${d("ready")} note="wait for ${m}" />
			<${Pe} label="Oldest wait" value=${i.waiting_since?rt(i.waiting_since):ce}
				note="of those" />
			<${Pe} label="Delayed" ...${d("delayed")} note="are not due yet" />
			<${Pe} label=${xt.reserved} ...${d("reserved")} note="on workers" />
			<${Pe} label="Failed" ...${d("failed")} note="wait for you"
				tone=${i.failed?"bad":void 0} />
			<${Pe} label="Completed" ...${d("completed")} note="are kept" />
		</div>
		${o.problem?.status!==404&&l`<${U0} queue=${i} />`}
		<div class="restraints"><${Rp} queue=${i} /><${ed} queue=${i} /></div>
		<${Rs} history=${r} />
		<${Ns} history=${r} />
		<${fo} polled=${a} filter=${{queue:n}} />`}function U0({queue:e}){let t=ni(e.queue)(e);return l`<${Q} tone=${t?.outlook==="grows"?"warn":"calm"}>
		The backlog ${t?oi(t):e.pending?"has no forecast yet":"is clear"}.
	<//>`}var Pl=e=>({of:e,jobs:[],scanned:0,total:0,cursor:"",requests:0,searching:!0});function Ip(e,t){let n=ae("jobs",e),[o,s]=B(Pl(n)),r=pe(o),a=pe(new AbortController),i=d=>s(r.current=d);async function c(d,m){
a.current.abort();let{signal:$}=a.current=new AbortController;for(let h=d;h.searching;){try{let _=Math.min(m-h.jobs.length,4*at),x=await Cn(ae("jobs",{...e,limit:_,cursor:h.cursor??""}),$),v=new Set(h.
jobs.map(k=>k.id)),O=[...h.jobs,...x.jobs.filter(k=>!v.has(k.id))];h={of:n,jobs:O,scanned:h.scanned+x.scanned,total:x.total,reach:x.reach,leftOutNotices:h.leftOutNotices||!!x.dead_letters_left_out,cursor:x.
next_cursor,requests:h.requests+1,searching:x.next_cursor!==null&&O.length<m}}catch(_){h={...r.current,searching:!1,problem:ot(_)}}if($.aborted)return;i(h)}}xe(()=>{i(Pl(n));let d=Sa(async(m,$)=>{let{
jobs:h,requests:_,searching:x,cursor:v,problem:O}=r.current,k=_<=1&&!x&&(v===null||h.length>=at||!!O),P=Math.max(h.length,Qs().rows??0,at),S=cs(t.current)||!!t.current?.querySelector(":checked");($||k&&
!S)&&await c(Pl(n),P)},$e*1.5);return()=>{d(),a.current.abort()}},[n]);let f=o.of===n?o:Pl(n);return Ta(f.searching&&f.requests===0),{...f,more(){i({...f,searching:!0,problem:void 0}),Ir({rows:f.jobs.
length+at}),c(r.current,f.jobs.length+at)},stop(){a.current.abort(),i({...r.current,searching:!1})}}}function Wp({reach:e}){if(!e)return null;let t=e.queues.flatMap(({queue:r,since:a})=>a?[`${rt(a)} i\
n ${r}`]:[]),n=e.queues.filter(({since:r})=>!r).map(({queue:r})=>r),o=e.total-e.queues.length,s=[e.total===0&&"Completed jobs are found only while they are kept.",n.length>0&&`Completed jobs are not k\
ept in ${n.join(", ")}.`,t.length>0&&`Completed jobs reach back ${t.join(", ")}. Older ones may be gone.`,o>0&&`${H(o,"more queue has","more queues have")} dropped some.`];return l`<p class="reach muted">${s.
filter(Boolean).join(" ")}</p>`}var El=["failed","ready","delayed"],Wi=({id:e,state:t,attempts:n})=>`${e} ${t} ${n}`;function Hp({of:e,jobs:t,searching:n}){let[o,s]=B(new Set),r=t.filter(c=>El.includes(c.state)),a=r.filter(c=>o.has(
Wi(c))),i=c=>s(new Set(c.map(Wi)));return xe(()=>i([]),[e]),xe(()=>{!n&&a.length<o.size&&i(a)}),{offered:r,chosen:a,has:c=>o.has(Wi(c)),choose:i}}function jp({offered:e,chosen:t,has:n,choose:o}){let s=t.
length>0&&t.length===e.length;return{title:l`<label>
			<span class="unseen">Select all jobs on this page</span>
			<input type="checkbox" checked=${s} indeterminate=${t.length>0&&!s}
				disabled=${e.length===0} onChange=${()=>o(s?[]:e)} />
		</label>`,style:"tick",cell:r=>El.includes(r.state)&&l`<label>
			<input type="checkbox" aria-label="Select job ${r.id}" checked=${n(r)}
				onChange=${()=>o(n(r)?t.filter(a=>a!==r):[...t,r])} />
		</label>`}}var J0={path:"jobs/retry",verb:"Retry",doing:"Retrying",done:"Retried",skipped:"Another job has its unique key, or it has changed meanwhile."},G0={path:"jobs/delete",verb:"Delete",doing:"\
Deleting",done:"Deleted",skipped:"It has changed meanwhile.",warning:"This cannot be undone. The unfinished children of a ready or delayed job are cancelled."};function zp({selection:{chosen:e,choose:t}}){
if(e.length===0)return null;let n=e.filter(s=>s.state==="failed"),o=(s,r)=>Hn(a=>l`
		<${Z0} deed=${s} jobs=${r} onEnd=${t} close=${a} />
	`);return l`<div class="selection" role="group" aria-label="Selected jobs">
		<b role="status">${M(e.length)} selected</b>
		<button class="link" onClick=${()=>t([])}>Clear</button>
		<div class="actions">
			${n.length>0&&l`<button class="primary" onClick=${()=>o(J0,n)}>
				Retry ${n.length<e.length?`${M(n.length)} failed`:H(n.length,"job")}
			</button>`}
			<button onClick=${()=>o(G0,e)}>Delete…</button>
		</div>
	</div>`}var Q0=[0,401,403,502,503,504];async function K0(e,{queue:t,id:n,state:o}){try{let s=await we("POST",e.path,{queue:t,id:n,state:o});return s.count>0?{why:""}:{why:s.skipped?e.skipped:`It is n\
o longer among the ${o} jobs.`}}catch(s){let{message:r,status:a}=ot(s);return{why:Oe(r),givesUp:Q0.includes(a)}}}var Y0=e=>e.toSorted((t,n)=>t.id.localeCompare(n.id,"en",{numeric:!0}));function Z0({deed:e,
jobs:t,onEnd:n,close:o}){let[s,r]=B(e.warning?"asking":"acting"),[{done:a,misses:i},c]=B({done:0,misses:[]}),f=pe({halted:!1,closed:!1}).current,d=pe(null);async function m(){let x={done:a,misses:i},v=Y0(
t);for(let k of v){if(f.halted||f.closed)break;let{why:P,givesUp:S}=await K0(e,k);if(x=P?{...x,misses:[...x.misses,{job:k,why:P}]}:{...x,done:x.done+1},c(x),S)break}n(f.closed?[]:v.slice(x.done+x.misses.
length)),ro();let O=x.done===t.length;if(!O&&!f.closed)return r("ended");f.closed||o(),ao({text:`${e.done} ${Bp(x.done,t.length)}.`,bad:!O})}xe(()=>()=>{f.closed=!0},[]),xe(()=>{s==="acting"&&(d.current?.
focus(),m())},[s]);let $=H(t.length,"job"),h=t.length-a-i.length,_={asking:`${e.verb} ${$}?`,acting:`${e.doing} ${$}\u2026`,ended:`${e.done} ${Bp(a,t.length)}`}[s];return l`<h2 id="question" aria-live="polite">${_}</h2>
		${s==="asking"&&l`<p>${e.warning}</p>`}
		${s==="acting"&&l`<progress aria-label=${e.done} value=${1-h/t.length}></progress>`}
		${i.length>0&&l`<${X0} misses=${i} />`}
		${s==="ended"&&h>0&&l`<p>It ended before the other ${H(h,"job")}.</p>`}
		<div class="actions">
			<button ref=${d} onClick=${s==="acting"?()=>f.halted=!0:o}>
				${{asking:"Cancel",acting:"Stop here",ended:"Close"}[s]}
			</button>
			${s==="asking"&&l`
				<button class="danger" onClick=${()=>r("acting")}>${e.verb} ${$}</button>
			`}
		</div>`}var Bp=(e,t)=>e===t?H(t,"job"):`${M(e)} of ${H(t,"job")}`;function X0({misses:e}){return l`<ul class="misses" aria-label="Jobs that were left">
		${e.map(({job:t,why:n})=>l`<li>
			<a href=${Ge(t)}>${t.name&&l`<${ut} name=${t.name} /> `}${t.id}</a>
			<p class="muted">${n}</p>
		</li>`)}
	</ul>`}var e_={q:"Anywhere",id:"Id",name_contains:"Class",name:"Whole class",tag:"Tag",group:"Group",text:"Payload",error:"Error"};function Up({params:e,overview:t}){let{queue:n,state:o,reason:s,group:r}=e,a=Object.
keys(e).filter(S=>S!=="queue"&&S!=="state"),i=Yf(e),{data:c}=j(n?ie("queues",n):"",$e),f=n?c?.queue===n&&Ml(c):t.jobs,d=o==="failed"&&!s&&Xa(e),m=Xa(e)?{...i,state:""}:{queue:n,reason:s},$=uo(d||s?m:void 0),
h=pe(null),_=Ip({...i,order:o?"":"newest"},h),x=Pn($.data?.reasons.find(({key:S})=>S===s)?.label??""),v=il(e,x).filter(({key:S})=>S!=="state"),O=n&&c&&l`<${Cl} queue=${c} unserved=${t.unserved} />`,k=a.
length===0&&f,P=_.jobs.some(S=>S.waits_for==="group_hold");return l`<${ge} title="Jobs" above=${n&&[n,A("queue",{name:n})]} badge=${O}>
			${n&&r&&l`<${ti} queue=${n} group=${r} held=${P} />`}
			<${Zf} filter=${i} reason=${x} />
		<//>
		<${t_} queue=${n} />
		<${Gf} filter=${e} reloadedAt=${t.reloaded_at}
			hasRemote=${t.remote_workers.total>0} />
		${v.length>0&&l`<div class="chips">
			${v.map(({key:S,label:V,value:F})=>l`<a class="chip" href=${_e({[S]:""})} title=${F}>
				<span class="unseen">Remove the filter </span>
				<span class="muted">${V}</span>
				<bdi>${F}</bdi>
				<${zt} name="close" />
			</a>`)}
		</div>`}
		<nav class="tabs" aria-label="States">
			<a href=${_e({state:"",reason:""})} aria-current=${!o}>
				All <span>${k&&M(Object.values(k).reduce((S,V)=>S+V))}</span>
			</a>
			${Object.entries(xt).map(([S,V])=>l`
				<a aria-current=${S===o} href=${_e({state:S,reason:S==="failed"?s:""})}>
					${V} <span>${k&&M(k[S])}</span>
				</a>
			`)}
		</nav>
		${d&&($.data?.reasons.length??0)>1&&l`
			<${fo} polled=${$} filter=${e} most=${4} />
		`}
		<div ref=${h}><${o_} results=${_} state=${o} narrowed=${a.length>0} /></div>
		${_.leftOutNotices&&_.jobs.length>0&&l`<p class="reach muted"><${Jp} /></p>`}
		<${Wp} reach=${_.reach} />`}function Jp(){return l`The totals include the notices with which pogod reports failed jobs, but this list does not.${" "}
		<a href=${_e({dead_letter:"1"})}>Show the failure notices</a>`}function t_({queue:e=""}){let[t,n]=B(e),[o,s]=B(!1);It(()=>n(e),[e]);let r=j(o?ae("queues",{match:t.trim(),order:"load",limit:20}):"",lt);
function a(i){i.preventDefault();let{field:c,words:f}=i.target;lo(_e({queue:t.trim(),...f.value.trim()&&{[c.value]:f.value.trim()}})),f.value=""}return l`<form class="search" role="search" onSubmit=${a}>
		<input type="search" name="words" aria-label="Search jobs"
			placeholder="Id, class, tag, error, or order: 1234" />
		<select name="field" aria-label="Where to search">
			${Object.entries(e_).map(([i,c])=>l`<option value=${i}>${c}</option>`)}
		</select>
		<input list="queues" aria-label="Queue" placeholder="All queues" autocomplete="off" value=${t}
			onInput=${i=>n(i.currentTarget.value)}
			onFocus=${()=>s(!0)} onBlur=${()=>s(!1)} />
		<datalist id="queues">${r.data?.queues.map(i=>l`<option value=${i.queue}></option>`)}</datalist>
		<button>Search</button>
	</form>`}var n_=new Map([["ready","Pushed"],["delayed","Due"],["reserved","Started"],["failed","Failed"],["completed","Ended"]]);function o_({results:e,state:t="",narrowed:n}){let{jobs:o,searching:s,
cursor:r,scanned:a,total:i,requests:c,problem:f}=e,d=Yr(o.some(v=>v.state==="reserved"&&v.progress)),m=Hp(e),$=[Xe()&&(!t||El.includes(t))&&jp(m),{title:"Job",cell:v=>l`<${l_} job=${v} withState=${!t} latest=${d(
v)} />`},{title:"Queue",style:"w9 medium",cell:v=>l`<a class="quiet" href=${_e({queue:v.queue})}>${v.queue}</a>`},{title:"Attempts",style:"number w6 large muted",cell:v=>l`<span title=${Jr(v)}>${Hu(v)}</span>`},
{title:"Run time",style:"number w7 medium",cell:v=>l`<${Vp} job=${v} />`},{title:n_.get(t)??"When",style:"number w7 muted",cell:v=>l`
				${t&&er(v)?"no time-out":l`<${fe} at=${s_(v,t)} />`}
				<${Vp} job=${v} below />
			`},Xe()&&t!=="completed"&&{title:"Actions",style:"buttons w9 small",cell:v=>l`<${rl} job=${v} inRow />`}],h=c>0&&r!==null,_=n||e.leftOutNotices&&o.length<at,x=n?`${H(o.length,"job")} found in ${M(a)}\
 of ${M(Math.max(i,a))}`:`${M(o.length)} of ${M(i)}`;return l`<${L}>
		${f&&(ot(f).status===404?l`<${oe} title="No queue has this name">
				Look in <a href=${_e({queue:""})}>all queues</a>, or see <a href=${A("queues")}>their names</a>.
			<//>`:l`<${Q} tone="bad">${Oe(f.message)}<//>`)}
		${_&&h&&l`<div class="searching" role="status">
			<span>${s?"Searching\u2026 ":""}${x}</span>
			<progress aria-label="Searched" value=${Math.min(a/(i||1),1)}></progress>
			<button class="small" onClick=${s?e.stop:e.more}>
				${s?"Stop":"Search on"}
			</button>
		</div>`}
		${o.length>0&&l`
			<${ye} label="Jobs" columns=${$} rows=${o} id=${v=>v.id} />
			<${zp} selection=${m} />
			<footer>
				<span>${h?x:H(o.length,"job")}</span>
				${h&&l`
					<button aria-disabled=${s} onClick=${()=>s||e.more()}>Show more</button>
				`}
			</footer>
		`}
		${c===0&&!f&&l`<div class="loading"></div>`}
		${o.length===0&&r===null&&(e.leftOutNotices?l`<${oe} title="Only failure notices"><${Jp} /><//>`:l`<${i_} state=${t} narrowed=${n} />`)}
	<//>`}function s_(e,t){return e.ended_at??e.reserved_at??(t?e.due_at:e.ready_at)??e.pushed_at}function Vp({job:e,below:t}){let n=je(st,[e]),o=e.state==="reserved"&&e.reserved_at,s=o?[E(o),n]:e.last_attempt&&
r_(e.last_attempt);if(!s)return!t&&l`<span class="faint">${ce}</span>`;let r=re(s[1]-s[0]);if(!o&&e.step_count>0){let i="Its page has the time of each step";return t?l`<p class="ran" title=${i}>last run<br />${r}</p>`:
l`<span title=${i}>${r}</span><p class="muted">last run</p>`}let a=o?"So far":"Of its last attempt";return t?l`<p class="ran" title=${a}>${o?"for":"ran"} ${r}</p>`:l`<span title=${a}>${r}</span>`}var r_=e=>[
E(e.started_at),E(e.ended_at)];function l_({job:e,withState:t,latest:n}){let o=je(()=>xf(e.payload,e.tags),[e.payload,e.id]),s=e.waits_for&&e.waits_for!=="pause"&&`Waits for ${gs(e.waits_for)}`,r=je(()=>({
progress:e.progress}),[e]);r.progress=n??r.progress;let a=e.state==="delayed";return l`<div class="with-badge wraps">
			<a class="row" href=${Ge(e)}>${e.name?l`<${ut} name=${e.name} />`:e.id}</a>
			${(t||a||e.stopping||e.stopped)&&l`<${sl} job=${e} />`}
			${e.original_id!==e.id&&l`<${ue}>Retried<//>`}
		</div>
		${e.dead_letter&&l`<p class="muted">pogod's notice of a failed job</p>`}
		${o&&l`<p class="arguments">${o}</p>`}
		${e.progress&&e.state!=="completed"&&l`
			<${Rn} of=${r.progress} running=${e.state==="reserved"} />
		`}
		${e.awaits&&l`<p class="muted"><${lr} awaits=${e.awaits} /></p>`}
		${a&&t&&!er(e)&&l`<p class="muted">
			${e.awaits&&e.awaits.kind!=="sleep"?"Times out":"Due"} <${fe} at=${e.due_at} />
		</p>`}
		${e.children&&l`<${ja} of=${e.children} />`}
		${e.parent&&l`<p class="muted"><${ol} parent=${e.parent} /></p>`}
		${(e.group||s)&&l`<p class="grouped muted">
			${e.group&&l`<a class="tag" href=${_e({queue:e.queue,group:e.group})} title=${e.group}>
				<span class="muted">Group </span><bdi>${e.group}</bdi>
			</a>`}
			<span>${s}</span>
		</p>`}
		${e.reason&&e.state!=="completed"&&l`
			<p class="reason ${e.state==="failed"?"bad":"muted"}">${is(e.reason)}</p>
		`}`}var a_=new Map([["ready",["No job is ready","Each job has found a free process."]],["delayed",["No job is delayed","Jobs show here while they wait for their time, an attempt, a signal or childre\
n."]],["reserved",["No job is running","A job shows here while a worker runs it."]],["failed",["No failed jobs","A job that has used up its attempts is kept here, until you retry or delete it."]],["co\
mpleted",["No completed jobs","A queue's max_completed and retain_completed say how many it keeps."]]]);function i_({state:e,narrowed:t}){if(t)return l`<${oe} title="No job matches">
			${e?l`Remove a filter, or <a href=${_e({state:"",reason:""})}>look in all states</a>.`:"Remove a filter."}
		<//>`;let[n,o]=a_.get(e)??["No jobs yet","Push one with pogo_queue_push(), or with pogod queue push."];return l`<${oe} title=${n}>${o}<//>`}function Kp({params:{prefix:e,from:t}}){return l`<${ge} title="Locks"><${St} label="Name begins with" param="prefix" value=${e} /><//>
		<${c_} />
		<${u_} prefix=${e} from=${t} />`}var Gp=.9;function c_(){let{data:e}=j("kv",$e);if(!e)return l`<div class="figures absent"></div>`;let{locks:t,values:n,capacity:o,waiters:s,totals:r}=e,a=Object.entries(
{locks:t,values:n}).map(([c,f])=>({name:c,share:Math.max(f.keys/o.keys,f.bytes/o.bytes),note:`${Yt(f.bytes)} of ${Yt(o.bytes)}`})),i=`of at most ${Wn(o.keys)}`;return l`${a.map(({name:c,share:f})=>f>=
Gp&&l`<${Q} tone="warn">
			<b>The space for ${c} is ${Po(f)} full.</b> When it is full, new ones are refused.
		<//>`)}
		<div class="figures">
			<${Pe} label="Locks held" value=${M(t.keys)} note=${i} />
			<${Pe} label="Waiting for a lock" value=${M(s)} note="calls on this node" />
			<${Pe} label="Locks taken" value=${M(r.acquired)}
				note="so far; ${Wn(r.forced)} freed by force" />
			<${Pe} label="Values" value=${M(n.keys)} note=${i} />
			${a.map(({name:c,share:f,note:d})=>l`<${Pe} label="Space used by ${c}"
				value=${Po(f)} note=${d} tone=${f>=Gp?"warn":void 0} />`)}
		</div>`}function u_({prefix:e,from:t}){let n=j(ae("locks",{prefix:e,cursor:t,limit:at}),$e),o=fs();if(!n.data)return l`<${L}><${ne} of=${n} /><//>`;let{locks:s,cursor:r,now:a}=n.data,i=[{title:"Lock",
style:"lock",cell:({name:c})=>l`<${p_} name=${c} />`},{title:"Holder",style:"holder",cell:({name:c,origin:f,node:d,owner:m,holder:$})=>l`<${m_} origin=${f} />
				<p class="muted" title="Owner ${m}">on <bdi>${o(d)}</bdi>, owner <bdi>${m}</bdi></p>
				<${h_} state=${$} name=${c} />`},Bi("Held for","w7",({since:c})=>l`
			<time datetime=${c} title="Since ${Se(E(c))}">${rt(c)}</time>
		`),Bi("Expires","w9",c=>l`<${$_} lock=${c} at=${a} />`),Bi("Fencing no.","w8 muted",({fence:c})=>l`<span title=${c}>${c}</span>`),Xe()&&{title:"Actions",style:"buttons w6",cell:c=>l`<${g_} lock=${c} />`}];
return l`<div class="locks"><${L}>
		${s.length===0?l`<${f_} prefix=${e} paged=${!!(t||r)} />`:l`<${ye} label="Locks" columns=${i} rows=${s}
				id=${c=>c.name} />`}
		${(t||r)&&l`<footer>
			<span>In the order of their names</span>
			<div class="actions">
				${t&&l`<a class="button" href=${_e({from:""})}>First</a>`}
				${r&&l`<a class="button" href=${_e({from:r})}>Next</a>`}
			</div>
		</footer>`}
	<//></div>`}function Bi(e,t,n){return{title:e,style:`number ${t}`,cell:o=>l`<p class="repeated">${e}</p>${n(o)}`}}function f_({prefix:e,paged:t}){return t?l`<${oe} title="No lock on this page">They were released, or have expired.<//>`:
e?l`<${oe} title="No lock name begins with that">
			Upper and lower case differ, and Laravel's names begin with the prefix of its cache.
			See <a href=${_e({prefix:""})}>all locks</a>.
		<//>`:l`<${oe} title="No lock is held">
		Take one with <code>pogo_lock_acquire()</code>, or with <code>Cache::lock()</code> on one of pogod's cache
		stores. It shows here until it is released or expires.
	<//>`}var Yp="laravel_unique_job:",d_=[[Yp,"Unique job"],["laravel-queue-overlap:","Job without overlapping"],["framework/schedule-","Scheduled task"]];function p_({name:e}){let[t,n]=d_.find(([s])=>e.
includes(s))??[];if(!t)return l`<bdi>${Rl(e)}</bdi>`;let o=e.slice(0,e.indexOf(t)+t.length);return l`<bdi><span class="muted">${Rl(o)}</span>${Rl(e.slice(o.length))}</bdi>
		<a class="tag" href=${_e({prefix:o,from:""})}>${n}</a>`}function Rl(e){return e.match(/[^:/\\]*[:/\\]*/g)?.map(t=>l`${t}<wbr />`)}function m_({origin:e}){if(!e)return l`<span class="muted">Not recorded</span>`;
let{kind:t,name:n,id:o}=e,s=t==="job"?Ge(e):t==="schedule"&&A("schedule",{name:n}),r=l`<${ut} name=${n||o} />`;return l`<div title=${n}>
		<span class="muted">${t==="api"?"API":t[0].toUpperCase()+t.slice(1)} </span>
		${s?l`<a href=${s}>${r}</a>`:r}
	</div>`}var Qp={running:{text:"Still runs",tone:"good",hint:"What took this lock has not ended."},ended:{text:"Has ended",tone:"warn",hint:"It did not release the lock. That may be intended, as for a\
 unique job that waits."},unknown:{text:"Not known if it runs",tone:"calm",hint:"Its node does not answer, or cannot see it: a page of php-fpm, a remote worker, or an HTTP client."}};function h_({state:e="\
unknown",name:t}){let{text:n,tone:o,hint:s}=Qp[e]??Qp.unknown,r=e==="ended"&&t.includes(Yp);return l`<p class="holder-state" title=${s}><${ue} tone=${r?"calm":o}>${n}<//></p>`}function $_({lock:{expires_in:e,
tied:t},at:n}){let o=E(n)+(e??0),s=o-st()<1?"now":`in ${Ne(o-st())}`;return l`${e!==null&&l`<span title=${Se(o)}>${s}</span>`}
		${e===null&&(t?"with its job":"never")}
		${e!==null&&t&&l`<p class="muted">or with its job</p>`}`}function g_({lock:{name:e,owner:t,fence:n,holder:o}}){let s=async()=>{let a=await we("POST","locks/force-release",{name:e,fence:n});return a.
ok?{text:"Released the lock."}:a.fence?{text:"The lock has changed hands, and was not released. Look at its new holder.",bad:!0}:{text:"The lock was free already."}},r=l`<b><bdi>${Rl(e)}</bdi></b> is held by <bdi>${t}</bdi>.
		${" "}${o==="ended"?"What took it has ended.":"The holder is not stopped, and is not told."}
		${" "}Others can take the lock at once, so the work that it guards may run twice at the same time.`;return l`<${tt} verb="Release" of=${e} style="small" act=${s} ask=${["Release this lock?",r]} />`}var b_=["pushed","done","failed","wait_p50","wait_p95","run_p50","run_p95"],Zp=({name:e,queue:t})=>e?{name:e}:{queue:t,unnamed:1},Xp=e=>j(ae("history/names",{range:e}),Te*2),em=(e,t)=>t?et(e.done*60/t):
ce,tm=({done:e,failed:t})=>t?`${et(Math.round(t*1e3/(e+t))/10)}%`:ce;function nm(e,t){let n=e?.slower?.find(({name:o,queue:s})=>o===t.name&&s===t.queue);return n?`Slower since the reload: from ${re(n.
before)} to ${re(n.after)}`:""}function om({params:e}){let t=Qn(e),n=Xp(t),o=b_.find(_=>_===e.order)??"done",s=Pt(e),{rows:r=[],other:a=null,seconds:i=0}=n.data??{},c=new Map(r.map(_=>[_,nm(n.data,_)])),
f=r.filter(_=>us(_.name||_.queue,e.match)).sort((_,x)=>(x[o]??-1)-(_[o]??-1)),d=!e.order&&!!n.data?.slower;d&&f.sort((_,x)=>+!c.get(_)-+!c.get(x)),a&&!e.match&&f.push(a);let m=(_,x,v)=>({title:_,order:x,
style:`number w7 ${v}`,cell:O=>re(O[x])}),$=[{title:"Job class",cell:_=>_===a?l`<span class="muted">All others</span>`:l`<a class="row"
						href=${A("name",{name:_.name,queue:_.name?"":_.queue,range:e.range})}>
					${_.name?l`<${ut} name=${_.name} />`:l`<span class="muted">Unnamed in </span>${_.queue}`}
				</a>
				${c.get(_)&&l`<p class="remark warn">${c.get(_)}</p>`}`},{title:"Completed",order:"done",style:"number w7",cell:_=>M(_.done)},{title:"A minute",style:"number w6 large",cell:_=>em(_,i)},{title:"Fai\
led",order:"failed",style:"number w6",cell:_=>_===a?M(_.failed):l`<${jn} n=${_.failed} tone="bad" label="failed"
					href=${A("jobs",{state:"failed",...Zp(_)})} />`},{title:"Failure rate",style:"number w7 large muted",cell:tm},m("Median wait","wait_p50","large"),m("Wait p95","wait_p95","medium"),m("Median run",
"run_p50","medium"),m("Run p95","run_p95","small")],h=e.match?"No job has had such a class":`No jobs in the last ${t}`;return l`<${ge} title="Job classes">
			<${St} label="Find a class" value=${e.match} />
			<${Kn} range=${t} />
		<//>
		<${L}>
			${!n.data&&l`<${ne} of=${n} />`}
			${n.data&&f.length===0&&l`<${oe} title=${h}>
				Push jobs with the option <code>name</code>, and each kind gets a row here.
				Laravel's jobs are named after their class.
			<//>`}
			${f.length>0&&l`
				<${ye} label="Job classes" columns=${$} order=${d?void 0:o}
					rows=${f.slice(s,s+at)}
					id=${_=>`${_.queue} ${_.name}`} />
				<${Et} from=${s} total=${f.length} />
			`}
		<//>`}function sm({params:e}){let{name:t="",queue:n=""}=e,o=Zp(e),s=Qn(e),r=Es(s,o),a=uo(o),{data:i}=Xp(s),c=i?.rows.find(m=>m.name===t&&(t||m.queue===n)),f=c&&nm(i,c),d=["Job classes",A("names",{range:e.
range})];return l`<${ge} title=${t||`Unnamed in ${n}`} above=${d}>
			<a class="button" href=${A("jobs",o)}>Show its jobs</a>
			<${Kn} range=${s} />
		<//>
		${f&&l`<${Q} tone="warn">${f}, in the median.<//>`}
		<div class="figures">
			<${Pe} label="Completed" value=${c?M(c.done):ce}
				note="${c&&i?em(c,i.seconds):0} a minute"
				href=${A("jobs",{state:"completed",...o})} />
			<${Pe} label="Failed" value=${c?M(c.failed):ce}
				note=${c?.failed?`${tm(c)} of those that ended`:`in the last ${s}`}
				tone=${c?.failed?"bad":void 0} href=${A("jobs",{state:"failed",...o})} />
			<${Pe} label="Median wait" value=${re(c?.wait_p50??null)} note="half start sooner" />
			<${Pe} label="Wait p95" value=${re(c?.wait_p95??null)} note="1 in 20 waits longer" />
			<${Pe} label="Median run" value=${re(c?.run_p50??null)} note="half are quicker" />
			<${Pe} label="Run p95" value=${re(c?.run_p95??null)} note="1 in 20 runs longer" />
		</div>
		<${Rs} history=${r} backlog=${!1} />
		<${Ns} history=${r} />
		<${fo} polled=${a} filter=${o} />`}var __=4,rm={problem:"bad",warning:"warn",hint:"calm"};function lm({overview:e}){let[t,n]=B(!1),o=e.problems,s=o.filter(({level:d})=>d!=="hint"),r=Math.min(Math.max(s.length,2),__),a=s[0]?rm[s[0].level]:
"good",i=s.length?`${H(s.length,"thing needs","things need")} attention`:"All is well",c=H(e.nodes.total,"node"),f=H(e.queues.total,"queue");return l`<section class="card health" aria-label="Health">
		<header>
			<h2 class=${a}><${zt} name=${a} />${i}</h2>
			<div class="aside">${c} · ${f} · ${v_(e)} · ${y_(e.backup)}</div>
		</header>
		${o.length>0&&l`<ul>${(t?o:o.slice(0,r)).map(w_)}</ul>`}
		${o.length>r&&l`<footer>
			<button class="link" onClick=${()=>n(!t)}>
				${t?"Show fewer":k_(s.length-r,o.length-Math.max(s.length,r))}
			</button>
		</footer>`}
	</section>`}function w_({level:e,since:t,text:n,detail:o,advice:s,view:r}){let a=[o,s,e==="hint"?"":`it began ${Bn(t)}`].filter(Boolean).map(Oe);return l`<li class=${rm[e]}>
		<p>${r?l`<a href=${`#/${r}`}>${Oe(n)}</a>`:l`<b>${Oe(n)}</b>`}${" "}
			<span class="muted">${a.join(" ")}</span></p>
	</li>`}function y_(e){return(e?`last backup ${Ne(e.age_seconds)} ago`:"no backup yet").replaceAll(" ","\xA0")}function v_(e){let t=H(e.processes.total,"worker process","worker processes");if(e.remote_workers.
total===0)return t;let n=H(e.remote_workers.total,"remote worker");return e.processes.total>0?`${t} \xB7 ${n}`:n}function k_(e,t){return`Show ${[e>0&&`${e} more`,t>0&&H(t,"hint")].filter(Boolean).join(
", and ")}`}var x_={piled_up:"Rows pile up",unswept:"Nobody sweeps it"};function am({list:e}){if(!e.total)return null;let{outboxes:t,total:n}=e;return l`<${L} title=${n===1?"Outbox":"Outboxes"} aside="Jobs that wait in a database">
		<ul class="outboxes">${t.map(o=>l`<${S_} key=${o.name} outbox=${o} />`)}</ul>
		${n>t.length&&l`<footer>
			<span>${M(t.length)} of ${M(n)}. <code>pogod outbox ls</code> lists all.</span>
		</footer>`}
	<//>`}function S_({outbox:e}){let{name:t,waiting:n,refused:o,refusal:s,oldest_age:r,swept_ago:a,stale:i,receipts:c,trouble:f}=e,d=[[i?"Were waiting":"Waiting",a===null?ce:M(n)],["Refused",a===null?ce:
M(o)],["Oldest row",r===null?ce:Ne(r)],["Receipts",M(c)]];return l`<li>
		<div>
			<div class="name">
				<bdi>${t}</bdi>
				${f&&l`<${ue} tone="warn">${x_[f]??f}<//>`}
			</div>
			<p class="muted"><${T_} outbox=${e} /></p>
		</div>
		<dl>${d.map(([m,$])=>l`<div><dt>${m}</dt><dd>${$}</dd></div>`)}</dl>
		${s&&l`<p class="refusal"><span class="muted">Refused:</span> <bdi>${s}</bdi></p>`}
	</li>`}function T_({outbox:{swept_ago:e,stale:t,sweeper:n}}){return e===null?l`<b>Never swept</b>`:t?l`<b>Not swept for ${Ne(e)}</b>, last by <bdi>${n}</bdi>`:l`Swept ${Ne(e)} ago by <bdi>${n}</bdi>`}var O_=[["reload","Since reload"],["1h","Hour"],["24h","Day"],["168h","Week"]],M_=["failed","requests","p50","p95"],im=5;function cm({params:e}){let{since:t="1h",route:n=""}=e,o=j(ae("pages",{since:t,
route:n}),["reload","1h"].includes(t)?$e:lt),{data:s}=o,r=n?["Pages",A("pages",{since:e.since})]:void 0,a=l`<${ge} title=${n||"Pages"} above=${r}>
		${!n&&l`<${St} label="Find a route" value=${e.match} />`}
		<${En} label="Time range" options=${O_} param="since" value=${t} />
	<//>`;return s?l`${a}
		${s.missing.map(({node:i,reason:c})=>l`<${Q} tone="warn">
			<b>The pages of node ${i} are missing.</b> ${Oe(c)}
		<//>`)}
		<${mm} sums=${s.total} label="Requests" note="since ${Se(E(s.since))}" />
		<${C_} pages=${s} params=${e} />
		${s.errors.length>0&&l`<${P_} errors=${s.errors.filter(i=>dm(i,e))} />`}
		<${R_} range=${E_(s.since)} route=${n} />
		${s.nodes.length+s.missing.length>1&&l`<${N_} nodes=${s.nodes} />`}`:l`${a}<${ne} of=${o} />`}function um({pages:e}){if(e.requests===0&&e.failed_since_reload===0)return null;let t=e.missing.length>0?
`${H(e.missing.length,"node is","nodes are")} missing`:`in the last ${e.seconds/60} minutes`;return l`<${mm} sums=${e} label="Pages" note=${t} href=${A("pages")} />`}var fm=({method:e,route:t})=>`${e}\
 ${t}`,dm=(e,t)=>us(fm(e),t.match),pm=({failed:e,requests:t})=>e?Po(e/t):ce;function mm({sums:e,label:t,note:n,href:o}){return l`<div class="figures four">
		<${Pe} label=${t} value=${M(e.requests)} note=${n} href=${o} />
		<${Pe} label="Failed pages" value=${M(e.failed)} tone=${e.failed?"bad":void 0}
			note=${e.failed?`${pm(e)} of them`:"no 5xx"} href=${o} />
		<${Pe} label="Median page time" value=${re(e.p50)} note="half are quicker" href=${o} />
		<${Pe} label="Page time p95" value=${re(e.p95)} note="1 in 20 takes longer" href=${o} />
	</div>`}var hm=[{title:"Requests",order:"requests",style:"number w6 small",cell:e=>M(e.requests)},{title:"Failed",order:"failed",style:"number w6",cell:({failed:e})=>e?l`<b class="bad">${M(e)}</b>`:l`<span class="faint">0</span>`},
{title:"Failure rate",style:"number w7 medium muted",cell:pm},{title:"Median",order:"p50",style:"number w6 medium",cell:e=>re(e.p50)},{title:"p95",order:"p95",style:"number w6",cell:e=>re(e.p95)}];function $m({
route:e}){return l`<a class="row route" href=${_e({route:e.route,match:"",from:""})}>
		<span class="muted">${e.method}</span> <bdi>${e.route}</bdi>
	</a>`}function C_({pages:{routes:e,other:t},params:n}){let o=M_.find(i=>i===n.order)??"failed",s=Pt(n),r=e.filter(i=>dm(i,n)).sort((i,c)=>(c[o]??-1)-(i[o]??-1));t&&!n.match&&r.push({...t,method:"",route:"",
guessed:!1});let a=[{title:"Route",cell:i=>i.route?l`<${$m} route=${i} />`:l`<span class="muted">All others</span>`},...hm];return l`<${L}>
		${r.length===0&&l`<${oe} title=${n.match?"No such route":"No pages in this time"}>
			Each request that PHP answers is counted here. Static files and WebSockets are not.
		<//>`}
		${r.length>0&&l`
			<${ye} label="Routes" columns=${a} order=${o} rows=${r.slice(s,s+at)}
				id=${i=>`${i.guessed} ${fm(i)}`} />
			<${Et} from=${s} total=${r.length} />
		`}
		${r.some(i=>i.guessed)&&l`<footer>
			<p>Some routes are guessed from paths. A page names its own with <code>pogo_page_route()</code>.</p>
		</footer>`}
	<//>`}function P_({errors:e}){let[t,n]=B(!1),o=pe(null),s=pe(e);if(cs(o.current)||(s.current=e),e.length===0)return null;let r=e.length>im&&l`<button class="link" onClick=${()=>n(!t)}>
		${t?"Show fewer":`Show all ${M(e.length)}`}
	</button>`;return l`<${L} title="Latest errors" aside=${r}>
		<ul class="page-errors" ref=${o}>
			${(t?s.current:s.current.slice(0,im)).map(a=>l`<li>
				<div>
					<${ue} tone="bad">${a.status}${a.status<500&&", cut off"}<//>
					<${$m} route=${a} />
					<span class="muted"><${fe} at=${a.at} /> on <bdi>${a.node}</bdi></span>
				</div>
				<p class=${a.message?"":"muted"}>${a.message||"The page gave no reason."}</p>
			</li>`)}
		</ul>
	<//>`}function E_(e){let t=(st()-E(e))/3600;return t>24.5?"week":t>1.05?"day":"hour"}function R_({range:e,route:t}){let n=j(ae("history/pages",{range:e,route:t}),e==="hour"?Te*2:lt),{data:o}=n,s=je(()=>o&&
Fi(o,o.requests),[o]);if(!o||!s)return l`<div class="plots absent"><${ne} of=${n} /></div>`;let r={times:s.times,marks:o.marks},a=[{label:"Requests",colour:"accent",values:s.perMinute(o.requests),filled:!0},
{label:"Failed",colour:"bad",values:s.perMinute(o.failed)}],i=[{label:"p95",colour:"faint",values:s.cut(o.p95)},{label:"Median",colour:"accent",values:s.cut(o.p50)}];return l`<div class="plots">
		<${Ln} ...${r} title="Pages a minute" lines=${a} format=${et} tick=${Wn} />
		<${Ln} ...${r} title="Page time" lines=${i} format=${re} tick=${re} log />
	</div>`}function N_({nodes:e}){let t=[{title:"Node",cell:n=>l`<bdi>${n.node}</bdi>`},{title:"Since",style:"number w8 large muted",cell:n=>l`<${fe} at=${n.since} />`},...hm.map(n=>({...n,order:void 0}))];
return l`<${L} title="By node">
		<${ye} label="Pages by node" columns=${t} rows=${e}
			id=${n=>n.node} />
	<//>`}function gm({params:e,overview:t}){let n=Qn(e),o=Es(n),s=j(n==="hour"?"":"history?range=hour",$e*5),r=o.data?.step===10?o.data:s.data,a=j("queues?order=wait&limit=6",$e*2),i=uo({}),{jobs:c,oldest:f}=t;
return l`<${ge} title="Overview"><${Kn} range=${n} /><//>
		<${lm} overview=${t} />
		<div class="figures">
			<${Pe} label="Pushed" value=${et(Ol(r,"pushed"))}
				note="jobs a minute" href=${A("names")} />
			<${Pe} label="Completed" value=${et(Ol(r,"done"))}
				note="jobs a minute" href=${A("jobs",{state:"completed"})} />
			<${Pe} label="Ready" value=${M(c.ready)}
				note="and ${M(c.delayed)} delayed" href=${A("jobs",{state:"ready"})} />
			<${Pe} label="Oldest wait" value=${f?rt(f.since):ce}
				note=${f?`in ${f.queue}`:c.ready?"all are paused or parked":"no job waits"}
				href=${f?A("queue",{name:f.queue}):A("queues")} />
			<${Pe} label=${xt.reserved} value=${M(c.reserved)}
				note="on ${A_(t)}" href=${A("workers")} />
			<${Pe} label="Failed" value=${M(c.failed)} tone=${c.failed?"bad":void 0}
				note="${et(Ol(r,"failed"))} more a minute" href=${A("jobs",{state:"failed"})} />
		</div>
		<${um} pages=${t.pages} />
		<${am} list=${t.outboxes} />
		<div class="halves">
			<${L} title="Queues, by oldest wait"
					aside=${l`<a href=${A("queues",{order:"wait"})}>All queues</a>`}>
				${!a.data&&l`<${ne} of=${a} />`}
				${a.data?.total===0&&l`<${Di} />`}
				${!!a.data?.total&&l`
					<${Ii} queues=${a.data.queues} unserved=${t.unserved} brief byWait />
				`}
			<//>
			<${fo} polled=${i} />
		</div>
		<${Rs} history=${o} />
		<${Ns} history=${o} />`}function A_(e){let t=H(e.processes.total,"process","processes"),n=e.remote_workers.total;return n===0?t:e.processes.total>0?`${t}, ${M(n)} remote`:H(n,"remote worker")}var bm={running:["Running","accent"],ok:["Succeeded","good"],failed:["Failed","bad"],cut_off:["Cut off","bad"],unknown:["Result unknown","calm"]},L_=({id:e})=>A("scheduled-task",{id:e});function _m({task:e}){
return e.paused?l`<${ue} tone="warn">Paused<//>`:e.hanging_since?l`<${ue} tone="bad">Hanging<//>`:e.failing_since?l`<${ue} tone="bad">Failing<//>`:e.stayed_out_at&&l`<${ue} tone="bad">Overdue<//>`}function F_({
task:{last_run:e,skipped_at:t}}){if(t&&(!e||e.ended_at&&E(t)>E(e.started_at)))return l`Skipped<p class="muted"><${fe} at=${t} /></p>`;if(!e)return l`<span class="faint">${ce}</span>`;let[n,o]=bm[e.outcome];
return l`<span class=${o}>${n}</span><p class="muted"><${fe} at=${e.started_at} /></p>`}var q_=[{title:"Task",cell:e=>l`<div class="with-badge">
				<a class="row" href=${L_(e)}><${ut} name=${e.name} /></a>
				<${_m} task=${e} />
			</div>
			<p class="arguments"><bdi>${e.rule}</bdi></p>
			${e.problem&&l`<p class="arguments"><bdi class="bad">${e.problem}</bdi></p>`}`},{title:"Last run",style:"w8 medium",cell:e=>l`<${F_} task=${e} />`},{title:"Took",style:"number w6 large",cell:({last_run:e})=>e?.
ended_at?re(e.duration_ms/1e3):ce},{title:"Next",style:"number w8",cell:({next_at:e})=>e&&E(e)<=st()?"due":l`<${fe} at=${e} />`}];function Hi({schedule:e,params:t}){let n=Pt({from:t["tasks-from"]??""}),
o={schedule:e,match:t.task,limit:at,offset:n||""},s=j(ae("scheduled-tasks",o),Te),r=s.data;if(!s.problem&&!r?.total&&!t.task)return null;let a=l`<${St} label="Find a task" param="task" page="tasks-from" value=${t.
task} />`;return l`<${L} title="Scheduled tasks" aside=${a}>
		${!r&&l`<${ne} of=${s} />`}
		${r?.total===0&&l`<${oe} title="No scheduled task has such a name" />`}
		${!!r?.total&&l`
			<${ye} label="Scheduled tasks" columns=${q_} rows=${r.tasks}
				id=${i=>i.id} />
			<${Et} from=${n} total=${r.total} param="tasks-from" />
		`}
		${r?.full&&l`<footer>
			<span class="warn">pogod lists no more tasks than these. Further ones run, but are not watched.</span>
		</footer>`}
	<//>`}function wm({params:{id:e=""}}){let t=j(ie("scheduled-tasks",e),$e*2);if(!t.data||t.problem?.status===404)return l`<${ge} title="Scheduled task" above=${["Schedules",A("schedules")]} />
			<${ne} of=${t} />`;let{task:n,runs:o}=t.data,s=A("schedule",{name:n.schedule}),r=n.schedule.startsWith("remote/"),a=[["What",n.detail&&l`<code><bdi>${n.detail}</bdi></code>`],["Rule",l`<code><bdi>${n.
rule}</bdi></code>`],["Next",n.next_at&&`${Se(E(n.next_at))}, ${Bn(n.next_at)}`],["Schedule",r?n.schedule:l`<a href=${s}>${n.schedule}</a>`],["Runs",M(n.runs)],["Failed",n.failed>0&&M(n.failed)],["Han\
ging since",n.hanging_since&&Se(E(n.hanging_since))],["Failing since",n.failing_since&&Se(E(n.failing_since))],["Last skipped",n.skipped_at&&`${Bn(n.skipped_at)}: ${n.skip_reason}`]],i=o.find(c=>c.error)??
o.find(c=>c.ended_at);return l`<${ge} title=${n.name} above=${["Schedules",A("schedules")]}
			badge=${l`<${_m} task=${n} />`}>
			<${D_} task=${n} />
		<//>
		${n.stayed_out_at&&l`<${Q} tone="bad">
			<b>It is overdue: it was due at ${Se(E(n.stayed_out_at))}, and has not run.</b>${" "}
			${r?"Check that its scheduler runs, and reaches pogod.":l`<a href=${s}>The runs of its schedule</a> may show why.`}
		<//>`}
		<div class="job">
			<${L} title="Runs">
				${o.length===0&&l`<${oe} title="It has not run yet">
					Its runs will show here, each with its output.
				<//>`}
				${o.length>0&&l`<ol class="timeline">
					${o.map(c=>l`<${I_} key=${c.started_at} run=${c} open=${c===i} />`)}
				</ol>`}
			<//>
			<div class="stack">
				<${L} title="Details"><${Zt} rows=${a} /><//>
			</div>
		</div>`}function D_({task:e}){return l`<${tt} verb="Forget" act=${async()=>(await we("DELETE",ie("scheduled-tasks",e.id)),lo(A("schedules")),{text:`Forgot ${e.name}.`})} ask=${["Forget the runs of t\
his task?","That ends its notice. The task goes on running, and is listed again without its earlier runs.","Keep them"]} />`}function I_({run:e,open:t}){let[n,o]=bm[e.outcome];return l`<li class="event-${o}">
		<header>
			<h3>${n} <span class="muted">${e.ended_at&&`after ${re(e.duration_ms/1e3)}`}</span></h3>
			<span class="muted">${Se(E(e.started_at))}</span>
		</header>
		<${Nn} text=${e.error} open=${t} />
		<${$s} text=${e.output} open=${t} />
	</li>`}function ym({schedule:{name:e,backfill_from:t,missed_reason:n}}){let{data:o}=j(t?ie("schedules",e,"missed"):"",Te),[s,r]=[o?.slots[0],o?.slots.at(-1)];if(!o||!s||!r)return null;let a=H(o.slots.length,
"run"),i=s===r?`of ${Se(E(s))}`:`from ${Se(E(s))} to ${Se(E(r))}`,c=async()=>{let{ids:m}=await we("POST",ae(ie("schedules",e,"backfill-missed"),{from:s,to:r}));return{text:`Pushed ${H(m.length,"job")}\
 of ${e}.`}},f=[`Back-fill ${a} of ${e}?`,`Each run ${i} is pushed now, the oldest first.`,"Cancel"],d=l`<${tt} verb="Back-fill ${a}" act=${c} ask=${f} style="primary" />`;return l`<${L} title="Missed runs" aside=${Xe()&&
d}>
		<p class="inside">
			${o.more?"The first ":""}${a} ${i} did not take place: ${n}.${" "}
			<span class="muted">Back-fill only if that work is still needed.</span>
		</p>
	<//>`}var vm=new Map([["ok",["Succeeded","good"]],["failed",["Failed","bad"]],["running",["Running","accent"]],["waiting",["Waiting","calm"]],["stopped",["Stopped","warn"]],["deleted",["Deleted","warn"]]]);
function km({cron:e,every:t,at:n,timezone:o}){return t?`every ${t.replace(/(?<=[hm])0[ms]/g,"")}`:e?`${e} (${o})`:`once, at ${n} (${o})`}var xm=e=>!!(e.failing_since||e.refused||e.uncomputable),ji=e=>xm(
e)||e.troubled_tasks>0;function Sm({schedule:e}){return e.paused?l`<${ue} tone="warn">Paused<//>`:xm(e)?l`<${ue} tone="bad">Failing<//>`:ji(e)&&l`<${ue} tone="bad">${H(e.troubled_tasks,"task")} in trouble<//>`}
function Tm({schedule:{name:e,queue:t,paused:n},style:o}){return l`<${tt} verb="Run now" of=${e} act=${async()=>{let{id:r}=await we("POST",ie("schedules",e,"run"));return{text:`Pushed the job of ${e}.`,
href:Ge({queue:t,id:r})}}} style=${o??"primary"} />
		<${Ks} kind="schedules" name=${e} paused=${n} style=${o} />`}function Om({upcoming:e,name:t}){let n=e?.schedules.find(r=>r.name===t);if(!e||!n)return null;let o=`${n.more?"At least ":""}${H(n.count,
"run")} in the next 24 hours`,s=[...n.quarters].map((r,a)=>r==="1"?`M${a} 0h1v1h-1z`:"").join("");return l`<svg class="day" viewBox="0 0 96 1" preserveAspectRatio="none" role="img" aria-label=${o}>
		<title>${o}</title>
		<path d=${s} />
	</svg>`}function Mm({upcoming:e}){let t=e?[32,64].map(n=>`${Gs(e.from+n*e.step)} ${Dr()}`):[];return l`<span class="hours">${["Now",...t,"+24 h"].map(n=>l`<span>${n}</span>`)}</span>`}function Cm({params:e}){
let t=j("schedules",Te),n=j("schedules/upcoming",lt*4),o=Pt(e),s=(t.data?.schedules??[]).filter(c=>us(c.name,e.match)).sort((c,f)=>Number(ji(f)||f.paused)-Number(ji(c)||c.paused)),a=[{title:"Schedule",
cell:c=>l`<div class="with-badge">
					<a class="row" href=${A("schedule",{name:c.name})}>${c.name}</a>
					<${Sm} schedule=${c} />
				</div>
				<p class="arguments">${km(c)}</p>`},{title:"Last run",style:"w8 large",cell:({last_run:c})=>{let[f,d]=vm.get(c?.outcome??"")??[ce,"faint"];return l`<span class=${d}>${f}</span>
			${c&&l`<p class="muted"><${fe} at=${c.ended_at} /></p>`}`}},{title:"Next",style:"number w8",cell:c=>l`<${fe} at=${c.next_at} />`},{title:l`<${Mm} upcoming=${n.data} />`,style:"quarter medium",cell:c=>l`<${Om} upcoming=${n.
data} name=${c.name} />`},Xe()&&{title:"Actions",style:"buttons w11 medium",cell:c=>l`<${Tm} schedule=${c} style="small" />`}],i=e.match?l`<${oe} title="No schedule has such a name">Try a shorter part of it.<//>`:
l`<${oe} title="No schedules yet">
			Add a <code>[[schedule]]</code> to pogod.toml, and run <code>pogod config reload</code>.
		<//>`;return l`<${ge} title="Schedules"><${St} label="Find a schedule" value=${e.match} /><//>
		<${L}>
			${!t.data&&l`<${ne} of=${t} />`}
			${t.data&&s.length===0&&i}
			${s.length>0&&l`
				<${ye} label="Schedules" columns=${a} rows=${s.slice(o,o+at)}
					id=${c=>c.name} />
				<${Et} from=${o} total=${s.length} />
			`}
		<//>
		<${Hi} params=${e} />`}function Pm({params:e}){let{name:t=""}=e,n=j("schedules",Te),o=j(ie("schedules",t,"history"),$e*2),s=j(`${ie("schedules",t,"next")}?limit=5`,Te),r=j("schedules/upcoming",lt*4),
a=fs(),i=n.data?.schedules.find(h=>h.name===t),c=i&&l`<${Sm} schedule=${i} />`,f=l`<${ge} title=${t} above=${["Schedules",A("schedules")]} badge=${c}>
		${i&&l`<${Tm} schedule=${i} />`}
	<//>`;if(!i)return l`${f}<${ne} of=${n.data?o:n} />`;let d=o.data?.runs,m=[["Rule",l`<code>${km(i)}</code>`],["Queue",l`<a href=${A("jobs",{queue:i.queue})}>${i.queue}</a>`],["Runs so far",M(i.fired)],
["Failed",i.failed>0&&M(i.failed)],["Failing since",i.failing_since&&Se(E(i.failing_since))],["Skipped",i.skipped>0&&`${M(i.skipped)}, because a run was not over`],["Missed",i.last_missed_at&&`${M(i.missed)}\
, the last ${Bn(i.last_missed_at)}: ${i.missed_reason}`]],$=s.data?.next.map(h=>[Se(E(h)),l`<${fe} at=${h} />`])??[];return l`${f}
		${(i.refused||i.uncomputable)&&l`<${Q} tone="bad">${Oe(i.refused||i.uncomputable)}<//>`}
		${i.paused&&l`<${Q} tone="warn"><b>This schedule is paused.</b> It starts no run.<//>`}
		<${ym} schedule=${i} />
		${i.tasks>0&&l`<${Hi} schedule=${t} params=${e} />`}
		<div class="job">
			<${L} title="Runs">
				${!d&&l`<${ne} of=${o} />`}
				${d?.length===0&&l`<${oe} title="It has not run yet">
					Its runs will show here, each with its output.
				<//>`}
				${!!d?.length&&l`<ol class="timeline">
					${d.map((h,_)=>l`
						<${W_} key=${h.job} run=${h} queue=${i.queue} nameOf=${a} open=${_===0} />
					`)}
				</ol>`}
			<//>
			<div class="stack">
				<${L} title="Details"><${Zt} rows=${m} /><//>
				<${L} title="The next 24 hours">
					<div class="inside">
						<${Om} upcoming=${r.data} name=${t} />
						<${Mm} upcoming=${r.data} />
					</div>
					<${Zt} rows=${$} />
					${s.data?.next.length===0&&l`<${oe} title="No further run">
						${i.paused&&"Resume the schedule, and it runs again."}
					<//>`}
				<//>
			</div>
		</div>`}function W_({run:e,queue:t,open:n,nameOf:o}){let[s,r]=vm.get(e.outcome)??[e.outcome,"calm"],a=e.started_at??e.slot,i=[e.ended_at&&`after ${re(e.duration_ms/1e3)}`,e.node&&`on ${o(e.node)}`,e.
attempts>1&&`at attempt ${e.attempts}`];return l`<li class="event-${r}">
		<header>
			<h3>
				<a class="row" href=${Ge({queue:t,id:e.job})}>${s}</a>${" "}
				<span class="muted">${i.filter(Boolean).join(" ")}</span>
			</h3>
			${a&&l`<span class="muted">${Se(E(a))}</span>`}
		</header>
		${e.outcome!=="ok"&&l`<${Nn} text=${e.reason||e.cut_off} open=${n} />`}
		<${$s} text=${e.output} open=${n} />
	</li>`}var zi=`pogod wanted ${location.pathname}`,B_=10*6e4;function H_(e){Ro(t=>t.setItem(zi,`${Date.now()} ${e}`))}function j_(){let[,e,t=""]=/^(\d+) (.*)$/.exec(Ro(n=>n.getItem(zi))??"")??[];return Ro(n=>n.
removeItem(zi)),Date.now()-Number(e)<B_?t:""}function Em({address:{view:e,params:t},onDone:n}){let[o,s]=B({busy:!1,refusal:""});async function r(i){s({busy:!0,refusal:""});try{await Zc(i),await n();let c=j_();
e==="sign-in"&&Co(t.view?`#/${t.view}`:c||A(""))}catch(c){s({busy:!1,refusal:Oe(ot(c).message)})}}xe(()=>{e!=="sign-in"&&H_(A(e,t))},[e,t]),xe(()=>{e!=="sign-in"||!t.code||(Co(A("sign-in",{view:t.view})),
r({code:t.code}))},[t.code]);function a(i){i.preventDefault();let c=new FormData(i.target).get("token");o.busy||r({token:String(c).trim()})}return l`<main class="alone" aria-busy=${o.busy}>
		<img src=${Ma} alt="" width="36" height="36" />
		<${ge} title="Sign in to pogod" />
		<div role="alert">${o.refusal&&l`<${Q} tone="bad">${o.refusal}<//>`}</div>
		${Je.tokens&&l`<form onSubmit=${a}>
			<label for="token">Token</label>
			<input id="token" name="token" type="password" autocomplete="current-password" placeholder="pogod_…"
				required autofocus />
			<button class="primary" aria-disabled=${o.busy}>Sign in</button>
		</form>`}
		<p class="muted">
			${Je.tokens?"Or run ":"Run "}<code>pogod dashboard</code> on the node's machine.
			It prints a link that works once.
		</p>
		${!Je.tokens&&l`<p class="muted">
			For a lasting way in, make a token with <code>pogod admin token</code>.
		</p>`}
		${qr()&&!o.busy&&l`<p><a href=${A("")}>Go on as ${Je.name}</a></p>`}
	</main>`}var Yn=(...e)=>Object.fromEntries(e.map(t=>[t,null]));function z_({view:e,params:t}){return new Map([["pages",Yn("since","route","match","order","from")],["jobs",Kf],["queues",Yn("match","order","from")],
["names",Yn("match","order","from","range")],["name",Yn(t.name?"name":"queue","range")],["batches",Yn("match","from")],["schedules",Yn("match","from","task","tasks-from")],["workers",Yn("match","from",
"supervisors-from","range")],["locks",Yn("prefix","from")],["channels",Yn("app","match")]]).get(e)}function V_(e){let t=z_(e);if(!t)return;let n=new URLSearchParams(/\?(.*)$/.exec(location.hash)?.[1]);
for(let[o,s]of Object.entries(e.params)){if(!Object.hasOwn(t,o))return{name:o,why:`is none of ${Object.keys(t).join(", ")}`};if(n.getAll(o).length>1)return{name:o,why:"is given more than once"};if(s===
"")return{name:o,why:"is empty"};let r=t[o];if(r&&!r.includes(s))return{name:o,why:`must be ${r.join(" or ")}`}}}function Rm({address:e,children:t}){let n=V_(e);return n?l`<${ge} title="Not understood" />
		<${L}><${oe} title="This address has a filter that is not understood">
			<code><bdi>${n.name}</bdi></code> ${n.why}. Mend the address,${" "}
			<a href=${_e({[n.name]:""})}>leave this filter out</a>, or${" "}
			<a href=${A("")}>begin at the overview</a>.
		<//><//>`:t}function Nm({heard_at:e,free_jobs_after:t}){if(!t)return"Its jobs wait until they time out, unless you free them.";let n=E(e)+t-st();return n>0?`Its jobs are freed in ${Ne(Math.ceil(n))} at the earlie\
st.`:`Its jobs are freed after ${Ne(t)} of silence.`}function Am({running:e,processes:t,max_processes:n}){let o=H(e.length,"process","processes");return n>t?`${o}, of ${t} to ${n}`:e.length===t?o:`${o}\
, of ${t}`}function Vi({crashes:e,last_exit:t}){return`${H(e,"crash","crashes")}, ${e===1?"by":"the last by"} ${t}.`}var U_=new Map([["memory","memory is short"],["failures","its processes keep crashi\
ng"],["budget","its budget is used up"],["processor","pages need the processors"]]),Nl=e=>`Jobs wait, but no process is added: ${U_.get(e)??e}.`;function Lm({stopping:e,job:t},{silent:n}){return n?"Un\
known":e?"Stopping":t?"Running":"Idle"}function Al({silent:e,commands:t}){return e?"Silent":t.some(({failing:n})=>n)?"Failing":t.some(({held:n})=>n==="memory")?"Short of memory":void 0}var Ui=12;function Ll({queues:e}){return l`${e.slice(0,Ui).map(t=>l`<a class="tag" href=${A("queue",{name:t})}>${t}</a>`)}
		${e.length>Ui&&l`<span class="muted">and ${H(e.length-Ui,"more queue")}</span>`}`}var J_=[{title:"Daemon",cell:({name:e})=>l`<bdi title=${e}>${e}</bdi>`},{title:"Last exit",style:"medium muted",cell:e=>e.last_exit?Dm(e):ce},{title:"State",style:"w7",cell:Q_},{title:"Process",style:"\
number w6 small muted",cell:({pid:e})=>e||ce},{title:"Up",style:"number w6 small",cell:({started_at:e})=>e?rt(e):ce},{title:"Restarts",style:"number w6",cell:({restarts:e})=>M(e)}];function Fm({daemons:e=[]}){
return e.length>0&&l`<${L}>
		<${ye} label="Daemons" columns=${J_} rows=${e}
			id=${t=>t.name} />
	<//>`}function qm({nodes:e}){return e.flatMap(t=>{let n=e.length>1?` on ${zn(t)}`:"";return(t.report?.daemons?.filter(s=>s.failing)??[]).map(s=>l`
			<${G_} key="${t.id} ${s.name}" daemon=${s} where=${n} />
		`)})}function G_({daemon:e,where:t}){let{name:n,last_output:o}=e;return l`<${L}>
		<${Q} tone="bad"><b>Daemon <bdi>${n}</bdi> keeps failing${t}.</b> Last exit ${Dm(e)}<//>
		${o&&l`<${Eo} label="Last output of ${n}${t}">${o}<//>`}
	<//>`}function Q_({state:e,failing:t}){return t?l`<${ue} tone="bad">Failing<//>`:e==="running"?l`<${ue} tone="good">Running<//>`:l`<${ue} tone="warn">${e==="stopping"?"Stopping":"Waiting"}<//>`}function Dm({
last_exit:e,last_exit_at:t}){return l`<${fe} at=${t} />: ${e}`}function Im({params:e,progressOf:t}){let n=Pt(e),o=ae("remote-workers",{match:e.match,limit:at,offset:n||""}),s=j(o,$e),{data:r}=s;return l`<${L} title="Remote workers" aside=${r&&`${M(r.running)} of ${M(
r.total)} busy`}>
		${!r&&l`<${ne} of=${s} />`}
		${r?.incomplete&&l`<${Q} tone="warn">
			Workers without a job may be missing: a node has not reported all of them.
		<//>`}
		${r?.total===0&&l`<${oe} title="No remote worker${e.match?" has such a name":""}">
			One is listed while it holds a job, and for 30 seconds after it last asked for one.
		<//>`}
		${!!r?.total&&l`
			<${K_} workers=${r.workers} progressOf=${t} />
			<${Et} from=${n} total=${r.total} />
		`}
	<//>`}function K_({workers:e,progressOf:t}){let n=[{title:"Worker and queues",style:"remote-worker",cell:({worker:{name:r,queues:a,release:i}})=>l`<bdi>${r}</bdi>
				<p class="muted" title=${a.join(", ")}>${a.join(", ")}</p>
				${i&&l`<p class="muted" title=${i}>Release <bdi>${i}</bdi></p>`}`},{title:"Job",cell:r=>l`<${Y_} ...${r} progressOf=${t} />`},{title:"Running",style:"number w6 small",cell:({job:r})=>r&&rt(r.since)},
{title:"Lease ends",style:"number w8 medium",cell:({job:r})=>r&&l`<${fe} at=${r.lease_ends_at} />`},Xe()&&{title:"Actions",style:"buttons w7",cell:({worker:r,job:a})=>a&&l`<${Xr} job=${a} worker=${r.name} inRow />`}],
o=r=>r.jobs.length?r.jobs.map(a=>({worker:r,job:a})):[{worker:r}],s=({worker:r,job:a})=>`${a?r.jobs.indexOf(a):0} ${r.name}`;return l`<${ye} label="Remote workers" columns=${n} rows=${e.flatMap(o)} id=${s} />`}
function Y_({worker:e,job:t,progressOf:n}){if(!t)return l`None<p class="muted">asked <${fe} at=${e.polled_at} /></p>`;let o=t===e.jobs.at(-1)?e.job_count-e.jobs.length:0;return l`<a href=${Ge(t)}>${t.
name?l`<${ut} name=${t.name} />`:t.id}</a>
		<p class="muted">
			of ${t.queue}${t.attempt>1&&`, attempt ${t.attempt}`}
			${o>0&&`, and ${H(o,"more job")}`}
		</p>
		<${Rn} of=${n(t)} running />`}var As=e=>e.max_processes>e.processes;function Wm(e){return e?[...e.workers.map(t=>({...t,host:`worker/${t.name}`,title:`Worker ${t.name}`})),{...e.web,host:"pages",title:"Pages"},...e.pools.map(t=>({
...t,host:`pool/${t.name}`,title:`Pool ${t.name}`}))].filter(As):[]}function Bm({scaling:e,range:t}){let n=j(ae("history/processes",{range:t}),t==="hour"?Te*2:lt),{data:o}=n;return o?l`<div class="plots">
		${e.map(s=>l`<${Z_} key=${s.host} of=${s} history=${o} />`)}
	</div>`:l`<div class="plots absent"><${ne} of=${n} /></div>`}function Z_({of:{host:e,title:t,processes:n,max_processes:o},history:s}){let r=je(()=>{let i=s.hosts.find(({name:m})=>m===e);if(!i)return;
let c=Li(i.processes,i.processes.length),f=i.processes.map((m,$)=>s.from+$*s.step).slice(c),d=[{label:"Processes",colour:"accent",values:i.processes.slice(c),filled:!0},{label:"Busy",colour:"good",values:i.
busy.slice(c)},{label:"Least",colour:"faint",values:f.map(()=>n),dashed:!0},{label:"Most",colour:"faint",values:f.map(()=>o),dashed:!0}];return{times:f,lines:d}},[s,n,o]),a=i=>Number.isInteger(i)?String(
i):"";return r&&l`<${Ln} ...${r} title=${t} marks=${s.marks} format=${et} tick=${a} />`}var Fl="supervisors-from",Gi=20,X_=1e3,Ji=5,[ew,tw]=[3,50];function Hm(e){let t=Pt({from:e[Fl]}),n=ae("supervisors",{match:e.match,limit:Gi,offset:t||""}),o=j(n,$e),s=pe(!1);return s.current||=!!o.data?.
total,{polled:o,from:t,seen:s.current}}function jm({polled:e,from:t,seen:n,params:o,progressOf:s}){let{data:r,problem:a}=e;if(!r)return n&&a&&l`<${L} title="Supervisors"><${ne} of=${e} /><//>`;if(r.total===
0)return null;let i=r.total<=ew&&r.supervisors.flatMap(zm).length<=tw;return l`<${L} title="Supervisors" aside=${M(r.total)}>
		${r.total>Gi&&l`<${nw} match=${o.match} />`}
		${r.supervisors.map(c=>l`
			<${ow} key=${c.name} of=${c} open=${i}
				isAlone=${r.total===1} progressOf=${s} />
		`)}
		<${Et} from=${t} total=${r.total} param=${Fl} size=${Gi} />
	<//>`}var zm=({commands:e})=>e.flatMap(({running:t})=>t);function nw({match:e}){let{data:t}=j(ae("supervisors",{match:e,limit:X_}),lt),n=t?.supervisors.filter(Al)??[];return n.length>0&&l`<${Q} tone="warn">
		<b>${H(n.length,"supervisor needs","supervisors need")} attention.</b>
		${n.slice(0,Ji).map(o=>l`<p>
			${Al(o)}:${" "}
			<a href=${A("workers",{match:o.name})}><bdi>${o.name}</bdi></a>
		</p>`)}
		${n.length>Ji&&l`<p>And ${M(n.length-Ji)} more.</p>`}
	<//>`}function ow({of:e,open:t,isAlone:n,progressOf:o}){let[s,r]=B(t);xe(()=>{n&&r(!0)},[n]);let{name:a,silent:i,commands:c}=e,f=zm(e),d=Al(e);return l`<details class="supervisor" open=${s} onToggle=${({
currentTarget:$})=>r($.open)}>
		<summary>
			<span class="aside">${f.filter(({job:$})=>$).length} of ${f.length} busy</span>
			<b><bdi>${a}</bdi></b>${" "}
			${d&&l`<${ue} tone=${d==="Short of memory"?"warn":"bad"}>${d}<//>`}
		</summary>
		${s&&l`
			${i&&l`<${Q} tone="bad">
				<b>No node has heard of it for ${rt(e.beat_at)}.</b> ${Nm(e)}
			<//>`}
			${c.length===0&&l`<p class="inside muted">
				It is known only from its jobs, which are among those of the remote workers.
			</p>`}
			${c.map($=>l`
				<${sw} key=${$.name} command=${$} supervisor=${e} progressOf=${o} />
			`)}
		`}
	</details>`}function sw(e){let{name:t,queues:n,held:o,failing:s,crashes:r,running:a}=e.command;return l`<div class="command">
		<header>
			<h3><bdi>${t}</bdi></h3>
			<div class="tags"><${Ll} queues=${n} /></div>
			<span class="aside">${Am(e.command)}</span>
		</header>
		${s&&l`<${Q} tone="bad">
			<b>It keeps crashing.</b> ${Vi(e.command)} The supervisor’s log says why.
		<//>`}
		${o&&l`<${Q} tone="warn">${Nl(o)}<//>`}
		${!s&&r>0&&l`<p class="inside muted">${Vi(e.command)}</p>`}
		${a.length>0&&l`<${rw} ...${e} />`}
	</div>`}function rw({command:e,supervisor:t,progressOf:n}){let o=[{title:"Process",style:"w7 muted",cell:({name:s,pid:r,started_at:a})=>l`<span title=${s}>${r}</span><p>up ${rt(a)}</p>`},{title:"Stat\
e",style:"w6",cell:s=>Lm(s,t)},{title:"Job",cell:s=>l`<${lw} process=${s} progressOf=${n} />`},{title:"Running",style:"number w7 small",cell:({job:s})=>s&&rt(s.since)}];return l`<${ye} label="Processes of ${e.
name} under ${t.name}" columns=${o}
		rows=${e.running} id=${s=>s.name} />`}function lw({process:{job:e,job_count:t},progressOf:n}){return e&&l`<a href=${Ge(e)}>${e.name?l`<${ut} name=${e.name} />`:e.id}</a>
		<p class="muted">
			of ${e.queue}${e.attempt>1&&`, attempt ${e.attempt}`}
			${t>1&&`, and ${H(t-1,"more job")}`}
		</p>
		<${Rn} of=${n(e)} running />`}function Jm({params:e,overview:t}){let n=j("nodes",$e),o=n.data?.nodes,s=Wm(o?.find(d=>d.self)?.report),r=Yr(t.jobs.reserved>0),a=Qn(e),i=Hm(e),c=t.remote_workers.total>0||i.seen||!!e.match,f=c?o?.filter(
d=>!aw(d)):o;return l`<${ge} title="Workers">
			${c&&l`
				<${St} label="Find a remote worker" page=${["from",Fl]} value=${e.match} />
			`}
			${s.length>0&&l`<${Kn} range=${a} />`}
		<//>
		${o&&l`<${qm} nodes=${o} />`}
		<${jm} ...${i} params=${e} progressOf=${r} />
		${c&&l`<${Im} params=${e} progressOf=${r} />`}
		${!o&&l`<${ne} of=${n} />`}
		${f?.map(d=>l`
			${t.nodes.total>1&&l`<h2 class="part">${zn(d)}</h2>`}
			${d.self&&s.length>0&&l`<${Bm} scaling=${s} range=${a} />`}
			<${iw} key=${d.id} node=${d} withRemote=${c} progressOf=${r} />
		`)}`}var aw=({report:e})=>!!e&&!e.web.mode&&!e.daemons&&e.workers.length+e.pools.length===0;function iw({node:e,withRemote:t,progressOf:n}){let{report:o}=e;if(!o)return l`<${Q} tone=${e.up?"warn":"b\
ad"}>
			${e.up?Oe(e.error):`Node ${zn(e)} is down.`}
		<//>`;let s=o.workers.filter(c=>c.processes>0),r=s.filter(Vm),a=s.filter(c=>!Vm(c)),i=o.workers.filter(c=>c.processes===0).flatMap(c=>c.list);return l`
		${r.length===0&&!t&&l`<${L}>
			<${oe} title="No workers here">
				${o.web.mode?l`Add a <code>[[worker]]</code> with a script and its queues to pogod.toml,
						and run <code>pogod config reload</code>. Or start a remote worker.`:l`Start a remote worker, with <code>POGOD_URL</code> and <code>POGOD_TOKEN</code>.`}
			<//>
		<//>`}
		<${Um} workers=${r} progressOf=${n} />
		<${pw} report=${o} />
		<${Um} workers=${a} progressOf=${n} />
		<${Fm} daemons=${o.daemons} />
		${i.length>0&&l`<${L} title="Runs of schedules, and other processes">
			<${Gm} label="Other processes" list=${i} progressOf=${n} />
		<//>`}
	`}var Vm=({kind:e,sweeper:t})=>e!=="schedule"&&!t;function Um({workers:e,progressOf:t}){return l`<div class="workers">
		${e.map(n=>l`<${uw} key=${n.name} worker=${n} progressOf=${t} />`)}
	</div>`}var cw=new Map([["waiting","Free"],["starting","Starting"],["draining","Stopping"],["running","Busy"]]);function Gm({label:e,list:t,progressOf:n}){return l`<${ye} label=${e} columns=${[{title:"\
Process",style:"w6 muted",cell:({pid:r})=>r||ce},{title:"Job",style:"work",cell:({job:r,state:a})=>r?l`<div class="with-badge">
					<a class="row" href=${Ge(r)}>
						${r.name?l`<${ut} name=${r.name} />`:`${r.id} of ${r.queue}`}
					</a>
					${r.attempt>1&&l`<${ue} tone="warn">Attempt ${r.attempt}<//>`}
				</div>
				<${Rn} of=${n(r)} running />`:l`<span class="muted">${cw.get(a)??a}</span>`},{title:"Running",style:"number w6",cell:({job:r})=>r&&rt(r.since)},{title:"Stack",style:"buttons to-stack",cell:({job:r})=>r&&
l`<a aria-label="Stack of job ${r.id}"
				href=${A("job",{queue:r.queue,id:r.id,stack:"1"})}>Stack</a>`}]} rows=${t} id=${r=>`${r.pid} ${t.indexOf(r)}`} />`}function uw({worker:e,progressOf:t}){let n=e.schedule?`Schedule ${e.schedule}`:e.
name,o=l`${n} ${e.stalled&&l`<${ue} tone="bad">Stalled<//>`}`,s=Math.max(e.processes,e.list.length),r=As(e)?` \xB7 ${Qm(e)} processes`:"";return l`<${L} title=${o} aside="${e.running} of ${s} busy${r}">
		<div class="tags inside"><${fw} worker=${e} /></div>
		${e.held_by&&l`<p class="inside muted">${Nl(e.held_by)}</p>`}
		<${Gm} label="Processes of ${e.name}" list=${e.list} progressOf=${t} />
		${e.last_error&&l`
			<footer class=${e.stalled?"stalled":"last-error"} title=${e.last_error}>
				<p>Last error <${fe} at=${e.last_error_at} />: ${Pn(e.last_error)}</p>
			</footer>
		`}
	<//>`}function fw({worker:{schedule:e,sweeper:t,queues:n}}){return t?l`<span class="muted">It sweeps the outbox, and takes no job.</span>`:e?l`<a class="tag" href=${A("schedule",{name:e})}>Its runs</a>`:
l`<${Ll} queues=${n} />`}var Qm=e=>As(e)?`${e.processes} to ${e.max_processes}`:`${e.processes}`,dw=e=>As(e)?e.current_processes:e.processes;function pw({report:{web:e,pools:t}}){let n={...e,name:`Pag\
es, in ${e.mode} mode`,running:e.busy,queued:e.waiting,done:e.requests,failed:e.failures??null},o=[...e.mode?[n]:[],...t.map(r=>({...r,name:`Pool ${r.name}`}))],s=[{title:"Pages and pools",cell:r=>r.name},
{title:"Busy",style:"number w6",cell:r=>`${r.running} of ${dw(r)}`},o.some(As)&&{title:"Processes",style:"number w7 small",cell:Qm},{title:"Waiting",style:"number w6",cell:r=>M(r.queued)},{title:"Serv\
ed",style:"number w8 small",cell:r=>M(r.done)},{title:"Failed",style:"number w6 small",cell:({failed:r})=>r===null?ce:M(r)}];return o.length>0&&l`<${L}>
		<${ye} label="Pages and pools" columns=${s} rows=${o}
			id=${r=>r.name} />
	<//>`}var mw=new Map([["",[gm,""]],["pages",[cm,"pages","route"]],["queues",[Fp,"queues"]],["queue",[Dp,"queues","name"]],["jobs",[Up,"jobs"]],["job",[Df,"jobs","queue","id","step"]],["names",[om,"names"]],
["name",[sm,"names","name","queue"]],["batches",[$u,"batches"]],["schedules",[Cm,"schedules"]],["schedule",[Pm,"schedules","name"]],["scheduled-task",[wm,"schedules","id"]],["locks",[Kp,"locks"]],["wo\
rkers",[Jm,"workers"]],["channels",[_u,"channels"]],["cluster",[gu,"cluster"]]]);function hw(){let e=eu(),[t,n]=B({}),o=pe(!1);async function s(){if(!o.current){o.current=!0;try{n({data:await wa()})}catch(r){
let a=ot(r);n(i=>({data:[401,403].includes(a.status)?void 0:i.data,problem:a})),setTimeout(s,Te)}o.current=!1}}return xe(()=>{s(),Mo.addEventListener("refused",s),addEventListener("storage",s)},[]),t.
data?!qr()||e.view==="sign-in"?l`<${Em} address=${e} onDone=${s} />`:l`<${$w} address=${e} onSignOut=${s} />`:l`<main class="alone" aria-busy=${!t.problem}><${ne} of=${t} /></main>`}function $w({address:e,
onSignOut:t}){let{view:n,params:o}=e,s=j("overview",$e),{data:r,problem:a}=s;xe(()=>r&&nu(r.at),[r]),ru(),bw();let[i,c,...f]=mw.get(n)??[_w,"none"],d=JSON.stringify([n,f.map(_=>o[_])]),m=su(e,d),$=r&&
!a&&!r.nodes.leader&&n!==""&&n!=="cluster",h=r?l`<${gw} key=${d}>
			<${Rm} address=${{view:n,params:o}}><${i} params=${o} overview=${r} /><//>
		<//>`:l`<${ne} of=${s} />`;return l`<button class="skip" onClick=${()=>m.current?.focus()}>Skip to the content</button>
		<${du} entry=${c} overview=${r} away=${!!a} onSignOut=${t} />
		<main ref=${m} tabindex="-1">
			<div role="alert">
				${r&&a&&l`<${Q} tone="bad">
					<b>${Oe(a.message)}</b> What you see may be old. This page keeps trying.
				<//>`}
				${$&&l`<${Q} tone="bad">
					<b>The cluster has no leader.</b> Nothing can change, and what you see may be old.
				<//>`}
			</div>
			${h}
		</main>
		<${uu} />`}function gw({children:e}){let[t]=Jc(n=>reportError(n));return t?l`<${Q} tone="bad">
		<b>This view cannot be drawn.</b> If pogod was upgraded, reload the page.
		Otherwise this is a bug: ${String(t)}
	<//>`:e}function bw(){It(()=>{let e=()=>document.querySelector("main input[type=search]");function t(n){if(!(n.key!=="/"||n.ctrlKey||n.metaKey)&&!document.querySelector("input:focus, dialog[open]")){
if(n.preventDefault(),e())return e()?.focus();addEventListener("hashchange",()=>setTimeout(()=>e()?.focus()),{once:!0}),lo(A("jobs"))}}return addEventListener("keydown",t),()=>removeEventListener("key\
down",t)},[])}function _w(){return l`<${ge} title="Not found" />
		<${L}><${oe} title="No view has this address">Begin at <a href=${A("")}>the overview</a>.<//><//>`}document.body.replaceChildren();qc(l`<${hw} />`,document.body);
